import ArgumentParser
import CarameloClient
import CarameloCommandLine

/// The broker options that most subcommands share, and the methods that connect with these options.
struct Broker: ParsableArguments {
    @Flag(help: "Print the reply unchanged, one JSON object per line.")
    var json = false

    @Option(
        help: ArgumentHelp(
            "Act for this publisher: book in its name and on its terms, and limit other subcommands to its bookings. "
                + "A subcommand that can't be limited to one publisher rejects this option.",
            valueName: "name"))
    var publisher: String?

    @OptionGroup var options: BrokerOptions

    /// The URL that `--url -` reads from standard input. It is cached, because a subcommand may connect several times.
    private static let urlFromInput = BrokerAddresses.url(ofOption: "-")

    /// The publisher of the bookings that are sold without `--publisher`.
    static let ownName = "bookings"

    /// The `app_id` of published messages.
    var name: String { publisher ?? Self.ownName }

    var timeout: Duration { options.limit }

    /// Runs `work` with a connected client. An exit status other than success is thrown.
    func connected(_ work: (BookingClient) async throws(ClientError) -> ExitCode) async throws {
        var options = options
        if options.url == "-" { options.url = Self.urlFromInput }
        try await options.connected(as: Self.ownName, publisher: publisher, hint: "Are the services running?") {
            client throws(ClientError) in
            guard try await otherLogin(of: client) == nil else {
                Output.error.line("Nothing was sent: omit --publisher, or use that publisher's login.")
                return .validationFailure
            }
            return try await work(client)
        }
    }

    /// Runs `work` with a connected client, and returns its result.
    func withClient<Value>(_ work: (BookingClient) async throws(ClientError) -> Value) async throws -> Value {
        var value: Value?
        try await connected { client throws(ClientError) in
            value = .some(try await work(client))
            return .success
        }
        guard let value else { throw ExitCode.failure }
        return value
    }
}
