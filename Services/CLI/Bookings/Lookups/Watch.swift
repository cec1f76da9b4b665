import ArgumentParser
import CarameloAMQP
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloTime
import UnixSignals

/// The subcommand `bookings watch`.
struct Watch: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Show every outcome and cancellation as it is published, until Ctrl-C.")

    @Flag(help: "Print the events unchanged, one JSON object per line.")
    var json = false
    @Option(help: ArgumentHelp("Only the bookings of this publisher.", valueName: "name"))
    var publisher: String?
    @Option(help: ArgumentHelp("The broker, instead of AMQP_URL.", valueName: "amqp-url"))
    var url: String?

    func run() async throws {
        do throws(ClientError) {
            let client = BookingClient(addresses: try BrokerAddresses.find(option: url), name: "bookings")
            let events = try await client.events(of: publisher) { error in
                Output.error.line(
                    error.map { "bookings: \("\($0)".printable)" }
                        ?? "Connected again; events published in between are not shown.")
            }
            if !json {
                await QueryClient(client, deadline: .now + BrokerOptions.defaultLimit, scope: nil).fetchInstallation()
                Output.error.line(Output.error.styled("Waiting for outcomes; press Ctrl-C to quit.", .dim))
            }
            await withTaskGroup { group in
                group.addTask { for await event in events { show(event) } }
                group.addTask { for await _ in await UnixSignalsSequence(trapping: .sigint, .sigterm) { return } }
                await group.next()
                group.cancelAll()
            }
            // End the line in which the terminal has echoed ^C.
            if !json, Output.standard.isTerminal { Output.standard.line() }
        } catch {
            Output.error.line("bookings: \("\(error)".printable)")
            throw ExitCode(error.exitCode)
        }
    }

    private func show(_ event: Announcement) {
        let output = Output.standard
        if json { return output.line(event.message.body) }
        guard event.isKnown, let outcome = try? event.outcome() else {
            return output.line(
                "an event that this version doesn't know: \((event.event ?? "no name").printable)")
        }
        let style: Style =
            switch outcome.status {
            case .confirmed: .green
            case .rejected: .red
            case .cancelled: .yellow
            }
        let status = outcome.event == RoutingKey.bookingChanged ? "changed" : outcome.displayStatus.rawValue
        let time = outcome.occurredAt.local
        let what =
            outcome.totalPrice.map { Currency(known: outcome.currency).write($0) } ?? outcome.reason.map(
                \.sentence) ?? ""
        let columns = [
            output.styled("\(time.second) \(time.zone)", .dim), output.styled(status.padded(to: 9), style),
            "\(outcome.bookingNumber)".padded(to: 7, onLeft: true),
            (outcome.destination ?? "").printable.cut(to: 16).padded(to: 16),
            what.padded(to: outcome.totalPrice == nil ? 0 : 14, onLeft: true),
            output.styled(outcome.passenger.printable.cut(to: 40), .bold),
            output.styled(outcome.requestID.printable, .dim),
        ]
        output.line(columns.joined(separator: "  "))
    }
}
