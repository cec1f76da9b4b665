import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// The subcommand `bookings find`.
struct Find: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Find bookings by number, id, e-mail address or words of a name; newest first.",
        discussion: """
            The search ignores word order, case and accents, and accepts a line that is pasted from a mail. The \
            beginning of a word is enough. Names are searched backwards from the newest booking, for 10 s; the command \
            then reports how far it has searched.

            Examples:
              bookings find 1042
              bookings find marta@example.com
              bookings find ruiz marta

            Exit status: 0 found, 2 none found.
            """)

    @Argument(help: "A booking number, id, e-mail address or name.")
    var text: [String]
    @Option(help: ArgumentHelp("Continue where an earlier search stopped.", valueName: "next"))
    var after: String?
    @Flag(help: "Search all bookings and show all matches, however long that takes.")
    var all = false
    @OptionGroup var broker: Broker

    func run() async throws {
        try broker.checkScope(of: FindQuery.routingKey)
        var query = FindQuery(text: PastedText.searchTerm(of: text.joined(separator: " ")), after: after)
        var count = 0
        repeat {
            var search = PagedSearch(query, isExhaustive: all)
            try await broker.connected { client throws(ClientError) in try await fetchPages(&search, by: client) }
            count += search.found.count
            query = search.query
        } while offerToContinue(after: query.after)
        guard count == 0 else { return }
        let limit = query.after == nil && after == nil ? "" : " in the part that was searched"
        if !broker.json {
            Output.error.line("No booking matches \"\(query.text.printable)\"\(limit).")
            Output.error.line("Try fewer words of the name, or only their beginnings. Ids are case-sensitive.")
        }
        throw ExitCode(2)
    }

    private func fetchPages(_ search: inout PagedSearch, by client: BookingClient) async throws(ClientError) -> ExitCode
    {
        let start = ContinuousClock.now
        var pages = JSONPages()
        var continues = true
        while continues {
            var body: [UInt8] = []
            let answer = try await broker.sendAndPrint(search.query, by: client) { body = $1 }
            guard case .answered(let page) = answer else { return ExitCode(1) }
            search.add(page)
            continues = search.continues(after: start.duration(to: .now))
            if broker.json { pages.print(body, isEmpty: page.bookings.isEmpty, isLast: !continues) }
        }
        if broker.json || search.found.isEmpty { return .success }
        let summaries = await broker.queries(on: client).summaries(of: search.found)
        BookingSummary.table(of: summaries).write(to: .standard)
        return .success
    }

    /// Prints how far back the search has reached, and asks whether to continue.
    private func offerToContinue(after next: String?) -> Bool {
        guard let next = next?.printable else { return false }
        Output.error.line("Searched back to booking \(next). To continue, add --after \(next) or --all.")
        return broker.canAsk && ConfirmationPrompt.askYesOrNo("Continue the search?")
    }
}

/// The state of a search through the pages of `query.find`.
struct PagedSearch {
    /// The query for the next page. Its `after` is nil once everything has been searched.
    private(set) var query: FindQuery
    private(set) var found: [BookingStatus] = []
    private let isExhaustive: Bool

    private static let enoughMatches = 20

    init(_ query: FindQuery, isExhaustive: Bool) {
        self.query = query
        self.isExhaustive = isExhaustive
    }

    mutating func add(_ page: FoundBookings) {
        found += page.bookings
        query.after = page.next
    }

    /// Whether to request another page. The time limit is shorter once a match has been found.
    func continues(after time: Duration) -> Bool {
        guard query.after != nil else { return false }
        if isExhaustive { return true }
        return found.count < Self.enoughMatches && time < .seconds(found.isEmpty ? 10 : 2)
    }
}
