import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

/// The subcommand `bookings forget`.
struct Forget: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Erase names, addresses and comments from a person's bookings (GDPR); statistics are kept.",
        discussion: """
            Erasure can't be undone, and skips pending bookings. Without --yes, the command first checks whether the \
            person has an upcoming flight. If so, a terminal asks for confirmation, and a script stops.

            The command scans all bookings, which takes minutes for many millions, so --timeout is 900 by default.
            """)
    @Argument(help: "The person's e-mail address.")
    var email: String
    @Flag(help: "Only show what would be erased.")
    var preview = false
    @Flag(help: "Erase without a preview, even if the person has an upcoming flight.")
    var yes = false
    @OptionGroup var broker: Broker

    func run() async throws {
        var broker = broker
        broker.options.timeout = broker.options.timeout ?? 900
        try broker.checkScope(of: RoutingKey.customerForget)
        if preview {
            _ = try await send(isPreview: true, by: broker)
            if !broker.json { Output.standard.line("Nothing was erased. To erase, omit --preview.") }
            return
        }
        var isAgreed = yes
        if !yes, try await send(isPreview: true, isShown: broker.canAsk, by: broker).hasUpcomingFlight {
            let warning =
                "The person has an upcoming flight. An erased passenger has no name at the gate, and gets no more mails."
            try ConfirmationPrompt.accepting(false).confirm("Erase?", despite: [warning], broker)
            isAgreed = true
        }
        let report = try await send(isPreview: false, by: broker)
        if !isAgreed { report.warnOfFlights() }
    }

    /// Sends the command.
    /// - Parameter isShown: whether to print a reply that is no refusal.
    private func send(isPreview: Bool, isShown: Bool = true, by broker: Broker) async throws -> ErasureReport {
        let body = JSON.encode(CustomerForget(email: email, preview: isPreview ? true : nil))
        let answer = try await broker.withClient { client throws(ClientError) -> Answer<ErasureReport> in
            let replyBody: [UInt8]
            do throws(ClientError) {
                replyBody = try await client.ask(RoutingKey.customerForget, body, timeout: broker.timeout)
            } catch {
                if !isPreview, case .noAnswer = error { Output.error.line("The erasure may still take effect.") }
                throw error
            }
            let answer = try Answer<ErasureReport>(replyBody)
            guard isShown, case .answered(let report) = answer else { return answer }
            if broker.json {
                Output.standard.line(replyBody)
            } else {
                await report.write(isPreview: isPreview, asking: client)
            }
            return answer
        }
        switch answer {
        case .answered(let report): return report
        case .failed(let reply): throw broker.refuse(reply)
        }
    }
}
