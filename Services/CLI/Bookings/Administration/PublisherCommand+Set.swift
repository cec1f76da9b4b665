import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

extension PublisherCommand {
    /// The subcommand `bookings publisher set`.
    struct SetTerms: AsyncParsableCommand {
        /// A value of `--hold-seats`.
        struct Limit: ExpressibleByArgument {
            let update: FieldUpdate<Int>

            init?(argument: String) {
                guard argument == "default" || Int(argument) != nil else { return nil }
                update = FieldUpdate(to: Int(argument))
            }
        }

        static let configuration = CommandConfiguration(
            commandName: "set", abstract: "Set whether a publisher has the promotion, and how many seats it may hold.",
            discussion: """
                The command needs an operator's login in AMQP_URL. An omitted option keeps its value. The terms apply \
                to the publisher's later sales, holds and quotes; its bookings and holds stay as they are.

                Examples:
                  bookings publisher set shop-7 --promotion
                  bookings publisher set agency-3 --no-promotion --hold-seats 40
                """)

        @Argument(help: "The publisher's name.")
        var name: String
        @Flag(inversion: .prefixedNo, exclusivity: .exclusive, help: "Whether the publisher may claim the promotion.")
        var promotion: Bool?
        @Option(
            help: ArgumentHelp(
                "The most seats that the publisher can hold at a time; `default` for the setting HOLD_MAX_SEATS.",
                valueName: "seats"))
        var holdSeats: Limit?
        @OptionGroup var broker: Broker

        func validate() throws {
            if broker.publisher != nil { throw ValidationError("Give the publisher's name without --publisher.") }
            guard promotion == nil, holdSeats == nil else { return }
            throw ValidationError("Give --promotion, --no-promotion or --hold-seats.")
        }

        func run() async throws {
            let command = PublisherSet(publisher: name, promotion: promotion, holdSeats: holdSeats?.update ?? .keep)
            try await broker.execute(command) { queries in
                guard let list = await queries.read(PublishersQuery()) else {
                    return Output.standard.line("The terms are set.")
                }
                let terms = PublisherTerms(of: name, in: list)
                show(terms)
                // Any name can have terms, so a typing mistake would leave the intended publisher's terms unchanged.
                guard terms.seatsHeld == 0, let page = await queries.read(BookingsQuery(publisher: name)),
                    page.bookings.isEmpty, page.next == nil
                else { return }
                Output.standard.line("This name has no bookings. If you expected some, check its spelling.")
            }
        }

        private func show(_ terms: PublisherTerms) {
            let output = Output.standard
            output.line("From now on, \(name.printable) has these terms:")
            var facts = Table([.text(""), .text("")])
            facts.add(["Promotion", terms.hasPromotion ? "yes" : "no"])
            facts.add(["Hold limit", .init(terms.limit)])
            facts.add(["Held seats", .init(NumberFormat.count(terms.seatsHeld))])
            facts.write(to: output, indent: 4)
            guard terms.seatsHeld > terms.holdSeats else { return }
            output.line("The existing holds exceed the limit, and stay valid until they are used, released or expire.")
        }
    }
}
