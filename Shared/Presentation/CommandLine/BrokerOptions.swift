import ArgumentParser
import CarameloClient
import CarameloConnections
import CarameloLanguages

/// The options of all commands that query services. It connects, prints errors and sets the exit status.
package struct BrokerOptions: ParsableArguments, Sendable {
    /// The broker's URL; nil for that of `AMQP_URL`.
    @Option(
        help: ArgumentHelp(
            "The broker, instead of AMQP_URL; - reads it from standard input, which hides the password from other users.",
            valueName: "amqp-url"))
    package var url: String?

    /// In seconds; nil for the defaults.
    @Option(
        help: ArgumentHelp(
            "How long to wait for an answer, in seconds. (default: 30, for a command 60)", valueName: "seconds"))
    package var timeout: Double?

    /// How long to wait for an answer.
    package var limit: Duration { .seconds(timeout ?? 30) }
    /// How long to wait for the broker.
    package var connectLimit: Duration { .seconds(timeout ?? 10) }
    /// The timeout for a command's reply. The services retry a command for 36 s if it may have come too early.
    package var commandLimit: Duration { .seconds(timeout ?? 60) }

    package init() {}

    package func validate() throws {
        guard timeout.map({ $0 > 0 && $0 <= 86_400 }) ?? true else {
            throw ValidationError("--timeout must be more than 0 and at most 86400 seconds.")
        }
    }

    /// Runs `work` with a connected client.
    /// - Parameters:
    ///   - name: the program's name.
    ///   - publisher: in whose name it publishes; nil for its own.
    ///   - hint: a line to print if no reply comes.
    /// - Throws: the exit status of `work` or of an error, unless it is 0.
    package func connected(
        as name: String, publisher: String? = nil, hint: String,
        _ work: (BookingClient) async throws(ClientError) -> ExitCode
    ) async throws {
        var status: ExitCode
        do throws(ClientError) {
            let client = BookingClient(addresses: try BrokerAddresses.find(option: url), name: publisher ?? name)
            let notice = Task.after(.seconds(1)) { Output.error.line("Waiting for the broker.") }
            defer { notice.cancel() }
            try await client.connect(timeout: connectLimit)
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
