import ArgumentParser
import CarameloClient
import CarameloConnections
import CarameloLanguages

/// The options that all commands share for querying the services. This type also connects to the broker, prints errors
/// and sets the exit status.
package struct BrokerOptions: ParsableArguments, Sendable {
    /// The broker's URL; nil to use `AMQP_URL`.
    @Option(
        help: ArgumentHelp(
            "The broker, instead of AMQP_URL; - reads it from standard input, which hides the password from other users.",
            valueName: "amqp-url"))
    package var url: String?

    /// The timeout in seconds; nil for the defaults.
    @Option(
        help: ArgumentHelp(
            "How long to wait for an answer, in seconds. (default: 30, for a command 60)", valueName: "seconds"))
    package var timeout: Double?

    package static let defaultLimit = Duration.seconds(30)

    /// The timeout for a query's reply.
    package var limit: Duration { timeout.map { .seconds($0) } ?? Self.defaultLimit }
    /// The timeout for connecting to the broker.
    package var connectTimeout: Duration { .seconds(timeout ?? 10) }
    /// The timeout for a command's reply. It is longer, because the services retry a command for 36 s if the command
    /// may have arrived too early.
    package var commandTimeout: Duration { .seconds(timeout ?? 60) }

    package init() {}

    package func validate() throws {
        guard timeout.map({ $0 > 0 && $0 <= 86_400 }) ?? true else {
            throw ValidationError("--timeout must be more than 0 and at most 86400 seconds.")
        }
    }

    /// Runs `work` with a connected client.
    /// - Parameters:
    ///   - name: the program's name.
    ///   - publisher: the name under which the client publishes; nil to use the program's name.
    ///   - hint: a line to print if no reply arrives.
    /// - Throws: the exit status of `work` or of an error, unless that status is 0.
    package func connected(
        as name: String, publisher: String? = nil, hint: String,
        _ work: (BookingClient) async throws(ClientError) -> ExitCode
    ) async throws {
        var status: ExitCode
        do throws(ClientError) {
            let addresses = try BrokerAddresses.find(option: url)
            let client = BookingClient(addresses: addresses, name: name, sellingFor: publisher)
            let notice = Task.after(.seconds(1)) { Output.error.line("Waiting for the broker.") }
            defer { notice.cancel() }
            try await client.connect(timeout: connectTimeout)
            notice.cancel()
            if let publisher, let login = try await client.publisher(), login != publisher {
                Output.error.line("\(name): this login is the publisher \(login.printable), not \(publisher.printable)")
            }
            status = try await work(client)
            await client.close()
        } catch {
            Output.error.line("\(name): \("\(error)".printable)")
            if case .noAnswer = error { Output.error.line(hint) }
            if case .blocked = error {
                Output.error.line(
                    """
                    A RabbitMQ alarm blocks all publishers. Free disk space or memory, or temporarily lower the limit \
                    (rabbitmqctl set_disk_free_limit 50MB), and try again.
                    """)
            }
            status = ExitCode(error.exitCode)
        }
        if status != .success { throw status }
    }
}
