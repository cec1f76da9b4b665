import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

/// The subcommand `bookings forget`.
struct Forget: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Erase a person's names, addresses, comments and dead letters (GDPR); statistics are kept.",
        discussion: """
            Erasure can't be undone. The command first names everybody whom it will erase, and a terminal asks for \
            confirmation. If the address has unrelated trips, as an agency's address has, a script stops. Choose with \
            --trip or --booking, or add --yes to erase them all. For a booking without a usable address, omit the address.

            The exit status is 0 only if nothing remains to be done. It is 1 if a booking is pending or has an \
            upcoming flight, or if a booking or a dead letter stays because it may be somebody else's. It is 2 if there \
            is no such trip or booking.

            Without --trip and --booking, the command scans all bookings, which takes minutes for many millions, so \
            --timeout is 900 by default.

            Examples:
              bookings forget ana@example.com
              bookings forget office@agency.example --trip order-7731
              bookings forget --booking 1042
            """)
    @Argument(help: "The person's e-mail address. It can be omitted with --trip or --booking.")
    var email: String?
    @OptionGroup var selection: ErasureSelection
    @Flag(help: "Also erase passengers who have yet to fly. They then have no name at the gate, and get no mails.")
    var force = false
    @Flag(help: "Only show what would be erased.")
    var preview = false
    @OptionGroup var confirmation: ConfirmationPrompt
    @OptionGroup var broker: Broker

    func validate() throws {
        // An empty address, as from an unset variable, must not widen a selection to other people's bookings.
        if email == "" { throw ValidationError("The e-mail address is empty.") }
        if email == nil, selection.isEmpty { throw ValidationError("Give an e-mail address, --trip or --booking.") }
    }

    func run() async throws {
        var broker = broker
        broker.options.timeout = broker.options.timeout ?? 900
        try broker.checkScope(of: RoutingKey.customerForget)
        var command = CustomerForget(email: email ?? "", preview: true)
        command.force = force ? true : nil
        command.requestIDs = try await selection.requestIDs(at: email, broker)

        let plan = try await send(command, isPrinted: preview, by: broker)
        let people = try await ErasedPeople(plan, of: command, broker)
        let warnings = selection.isEmpty ? people.warnings : []
        if !broker.json { plan.writePlan(people) }
        if preview {
            if !broker.json { plan.writeRemainder(people) }
            ConfirmationPrompt.warn(warnings)
            if !broker.json { Output.standard.line("Nothing was erased. To erase, omit --preview.") }
            return
        }
        try confirmation.confirm("Erase?", despite: warnings, always: plan.erasesAnything, broker)

        command.preview = nil
        let report = try await send(command, isPrinted: true, by: broker)
        if !broker.json {
            report.writeResult()
            report.writeRemainder(people)
        }
        if !report.isComplete { throw ExitCode(1) }
    }

    /// - Parameter isPrinted: whether `--json` prints a reply that is no refusal.
    private func send(_ command: CustomerForget, isPrinted: Bool, by broker: Broker) async throws -> ErasureReport {
        let answer = try await broker.withClient { client throws(ClientError) -> Answer<ErasureReport> in
            let body: [UInt8]
            do throws(ClientError) {
                body = try await client.ask(RoutingKey.customerForget, JSON.encode(command), timeout: broker.timeout)
            } catch {
                if command.preview == nil, case .noAnswer = error {
                    Output.error.line("The erasure may still take effect. Repeat the command to complete it.")
                }
                throw error
            }
            let answer = try Answer<ErasureReport>(body)
            if isPrinted, broker.json, case .answered = answer { Output.standard.line(body) }
            return answer
        }
        switch answer {
        case .answered(var report):
            report.isForced = force
            return report
        case .failed(let reply) where reply.code == .notFound: throw broker.report(TripProblem(reply: reply))
        case .failed(let reply): throw broker.refuse(reply)
        }
    }
}
