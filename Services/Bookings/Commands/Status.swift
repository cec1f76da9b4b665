import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloHistory

/// `bookings status`
struct Status: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Show a booking with its history, e-mails, group and dead letters.",
        discussion: """
            If this login may not query a part of the output, or no service replies within a tenth of --timeout, the \
            command omits that part and says so.

            Exit status: 0 confirmed, 1 rejected or cancelled, 2 not decided yet or unknown.
            """)

    @Argument(help: "The request's id; `bookings find` shows it.")
    var id: String
    @Flag(help: "With --json: include the history, group and dead letters in one object.")
    var story = false
    @OptionGroup var broker: Broker

    func run() async throws {
        try await broker.connected { client throws(ClientError) in
            let query = JSON.encode(BookingQuery(requestID: id))
            let body = try await broker.send(BookingQuery.routingKey, query, by: client, timeout: broker.timeout)
            let answer = try Answer<BookingStatus>(body)
            let queries = broker.lookups(on: client)
            switch answer {
            case .answered(let booking) where !broker.json: await show(booking, queries)
            case .answered(let booking) where story:
                Output.standard.line(JSON.encode(HistoryDocument(story: await fetchHistory(of: booking, queries))))
            case .failed(let reply) where !broker.json:
                broker.explain(reply)
                Output.error.line(await hint(queries))
            case .answered, .failed: Output.standard.line(body)
            }
            return broker.conclude(answer)
        }
    }

    private func fetchHistory(of booking: BookingStatus, _ queries: QueryClient) async -> BookingWithHistory {
        await BookingWithHistory(of: booking.id, known: booking, readsAllPages: true, queries)
    }

    private func show(_ booking: BookingStatus, _ queries: QueryClient) async {
        async let found = fetchHistory(of: booking, queries)
        let summary = await queries.summary(of: booking)
        summary.show()
        let story = await found
        story.write(of: summary, relatives: await queries.summaries(of: story.otherMembers))
    }

    private func hint(_ queries: QueryClient) async -> String {
        guard let meant = await queries.booking(mistakenFor: id) else {
            return "`bookings find` searches by number, address or name."
        }
        return "\(meant.title) has another id: bookings status \(meant.id.printable)"
    }
}
