import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

/// The subcommand `bookings forget`.
struct Forget: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Erase names, addresses and comments from a person's bookings (GDPR); statistics are kept.",
        discussion: """
            Erasure can't be undone, and skips pending bookings. On a terminal, the command shows a preview first, and asks for confirmation if \
            the person has an upcoming flight.

            The command scans all bookings, which takes minutes for many millions, so --timeout is 900 by default.
            """)
    @Argument(help: "The person's e-mail address.")
    var email: String
    @Flag(help: "Only show what would be erased.")
    var preview = false
    @Flag(help: "Don't show a preview, and don't ask.")
    var yes = false
    @OptionGroup var broker: Broker

    func run() async throws {
        var broker = broker
        broker.options.timeout = broker.options.timeout ?? 900
        try broker.checkScope(of: RoutingKey.customerForget)
        let asks = !preview && !yes && broker.canAsk
        var isAgreed = yes
        if preview || asks {
            let report = try await send(isPreview: true, by: broker)
            if preview {
                if !broker.json { Output.standard.line("Nothing was erased. To erase, omit --preview.") }
                return
            }
            if report?.reply.upcoming?.isEmpty != true {
                try confirm()
                isAgreed = true
            }
        }
        let report = try await send(isPreview: false, by: broker)
        if !isAgreed { report?.warnOfFlights() }
    }

    /// Sends the command and prints its reply.
    private func send(isPreview: Bool, by broker: Broker) async throws -> ErasureReport? {
        let body = JSON.encode(CustomerForget(email: email, preview: isPreview ? true : nil))
        var report: ErasureReport?
        try await broker.connected { client throws(ClientError) in
            let replyBody: [UInt8]
            do throws(ClientError) {
                replyBody = try await client.ask(RoutingKey.customerForget, body, timeout: broker.timeout)
            } catch {
                if !isPreview, case .noAnswer = error { Output.error.line("The erasure may still take effect.") }
                throw error
            }
            if broker.json { Output.standard.line(replyBody) }
            switch try Answer<ErasureReport>(replyBody) {
            case .answered(let answered):
                report = answered
                if !broker.json { await answered.write(isPreview: isPreview, asking: client) }
            case .failed(let reply):
                if !broker.json { broker.explain(reply) }
                return ExitCode(1)
            }
            return .success
        }
        return report
    }

    private func confirm() throws {
        guard
            ConfirmationPrompt.askYesOrNo("An erased passenger has no name at the gate, and gets no more mails. Erase?")
        else {
            Output.error.line("Nothing was erased.")
            throw ExitCode(1)
        }
    }
}
