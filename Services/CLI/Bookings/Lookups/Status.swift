import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloHistory
import CarameloLanguages

/// The subcommand `bookings status`.
struct Status: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Show a booking with its history, e-mails, group and dead letters.",
        discussion: """
            If this login may not query a part of the output, or no service replies, the command omits that part and \
            says so. It waits only a tenth of --timeout for the dead letters.

            Exit status: 0 confirmed, 1 rejected or cancelled, 2 pending or unknown.
            """)

    @Argument(help: BookingName.help)
    var booking: String
    @OptionGroup var naming: BookingName
    @Flag(help: "With --json: include the history, group and dead letters in one object.")
    var story = false
    @OptionGroup var broker: Broker

    func run() async throws {
        let target = try await naming.resolve(booking, broker)
        let id = target.id
        try await broker.connected { client throws(ClientError) in
            let query = JSON.encode(BookingQuery(requestID: id))
            let body = try await broker.send(BookingQuery.routingKey, query, by: client, timeout: broker.timeout)
            let answer = try Answer<BookingStatus>(body)
            let queries = broker.queries(on: client)
            switch answer {
            case .answered(let booking) where !broker.json:
                await show(booking, queries)
                if naming.by == nil, target.booking == nil { await warnOfNumber(id, broker.queries(on: client)) }
            case .answered(let booking) where story:
                Output.standard.line(
                    JSON.encode(HistoryDocument(bookingWithHistory: await fetchHistory(of: booking, queries))))
            case .failed(let reply) where !broker.json:
                broker.explain(reply)
                Output.error.line(await hint(for: id, queries))
            case .answered, .failed: Output.standard.line(body)
            }
            return broker.exitStatus(for: answer)
        }
    }

    private func fetchHistory(of booking: BookingStatus, _ queries: QueryClient) async -> BookingWithHistory {
        // booking-intake has just replied, but dead-letter may be down, and must not keep a clerk waiting.
        let deadline = ContinuousClock.now + max(broker.timeout / 10, .seconds(1))
        return await BookingWithHistory(
            of: booking.id, known: booking, readsAllPages: true, queries,
            letterQueries: QueryClient(queries.connection, deadline: deadline, scope: broker.scope))
    }

    private func show(_ booking: BookingStatus, _ queries: QueryClient) async {
        async let found = fetchHistory(of: booking, queries)
        let summary = await queries.summary(of: booking)
        summary.show()
        if booking.outcome?.groupID != nil {
            let trip = await queries.read(TripQuery(requestID: booking.id))
            if trip == nil { Output.error.line("The order of the trip's flights could not be checked.") }
            if let flights = trip?.outOfOrder { ConfirmationPrompt.warn([flights.warning(in: .english)]) }
        }
        let history = await found
        let isPublisher = (try? await queries.connection.publisher()) != nil
        let isRefused = if case .unanswered(.refused)? = history.letters.failure { true } else { false }
        history.write(
            of: summary, relatives: await queries.summaries(of: history.otherMembers),
            isForOperator: !isPublisher && !isRefused)
    }

    private func warnOfNumber(_ id: String, _ queries: QueryClient) async {
        guard BookingNumber.read(id) != nil, let other = await queries.booking(mistakenFor: id) else { return }
        ConfirmationPrompt.warn([
            "\(id) is read as a request id. To see booking \(other.numberAndName), add --by number."
        ])
    }

    private func hint(for id: String, _ queries: QueryClient) async -> String {
        guard let meant = await queries.booking(mistakenFor: id) else {
            return "`bookings find` searches by number, address or name."
        }
        return "\(meant.title) has another id: bookings status \(meant.id.printable)"
    }
}
