import CarameloHealth
import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// The subcommand `bookings health`.
struct Health: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Check the replicas, servers and backlogs, and suggest a fix for each problem.",
        discussion: """
            The command queries the services through the broker, and waits 5 s for their replies unless --timeout is \
            given. Log in as the broker user operator or stats. --json prints the whole report as one object.

            Exit status: 0 healthy (notes, such as open dead letters, don't count), 1 a problem, 64 wrong usage, \
            69 the broker can't be reached, refuses, or no service replies, 78 invalid environment variable.
            """)

    @OptionGroup var broker: Broker

    func run() async throws {
        try broker.checkScope(of: HealthReporter.bookingIntake.routingKey)
        // This command does not use `Broker.connected`, because an unreachable broker must appear as a finding in the
        // report.
        let client: BookingClient
        do throws(ClientError) {
            client = BookingClient(addresses: try BrokerAddresses.find(option: broker.options.url), name: broker.name)
        } catch {
            Output.error.line("bookings: \(error.description.printable)")
            throw ExitCode(error.exitCode)
        }
        let timeout = broker.options.timeout.map { Duration.seconds($0) } ?? HealthReplies.timeout
        let report = HealthReport(await HealthReplies(asking: client, timeout: timeout), in: .english)
        if broker.json {
            Output.standard.line(JSON.encode(report))
        } else {
            show(report)
        }
        // If the broker is unreachable, exit without closing the client, because closing would wait for the broker.
        if report.status == .unreachable { throw ExitCode(69) }
        await client.close()
        if report.status == .problem { throw ExitCode.failure }
    }

    private func show(_ report: HealthReport) {
        let output = Output.standard
        if report.status != .unreachable {
            for table in [steps(report), servers(report), replicas(report), waiting(report)] {
                table.write(to: output)
                output.line()
            }
        }
        for finding in report.findings {
            let level = output.styled(finding.level.rawValue + ":", finding.level == .problem ? .red : .yellow)
            output.line("\(level) \(finding.text.printable)")
            output.line("  fix: \(finding.fix.printable)")
        }
        if !report.findings.isEmpty { output.line() }
        let style: Style = report.isAllWell ? .green : report.status == .ok ? .yellow : .red
        output.line(output.styled(report.summary(in: .english), style))
    }

    private func steps(_ report: HealthReport) -> Table {
        var table = Table([.text("STEP"), .text("SERVICE"), .number("CONSUMERS"), .number("BACKLOG"), .text("STATE")])
        for step in report.steps {
            table.add([
                .init(step.step.name(in: .english)), .init(step.service), cell(step.consumers), cell(step.messages),
                cell(step.state),
            ])
        }
        return table
    }

    private func servers(_ report: HealthReport) -> Table {
        var table = Table([.text("SERVER"), .text("SEEN BY"), .text("STATE"), .text("")])
        for server in report.servers {
            // The detail of a failure is omitted here, because a finding already shows it.
            let note = server.state == .failing ? nil : server.detail
            table.add([.init(server.name), .init(server.service), cell(server.state), .init(note ?? "")])
        }
        return table
    }

    private func replicas(_ report: HealthReport) -> Table {
        var table = Table([
            .text("REPLICA OF"), .text("HOST"), .text("ID"), .text("VERSION"), .number("UPTIME"), .text("STATE"),
        ])
        for (service, replicas) in report.replicasByService {
            if replicas.isEmpty { table.add([.init(service)] + repeatElement(.init("?"), count: 4) + [cell(.silent)]) }
            for replica in replicas {
                table.add([
                    .init(service), .init(replica.host?.printable ?? "?"), .init(replica.shortID.printable),
                    .init(replica.version.printable), .init(replica.age), cell(replica.state),
                ])
            }
        }
        return table
    }

    private func waiting(_ report: HealthReport) -> Table {
        var table = Table([.text("WAITING"), .number("COUNT"), .number("OLDEST"), .text("")])
        for (name, waiting, requestID) in report.waiting {
            table.add([
                .init(name(in: .english)), cell(waiting.count), .init(waiting.age ?? ""), .init(requestID ?? ""),
            ])
        }
        return table
    }

    private func cell(_ number: Int?) -> Table.Cell { Table.Cell(number.map { NumberFormat.count($0) } ?? "?") }

    private func cell(_ state: HealthReport.State) -> Table.Cell {
        let style: Style =
            switch state {
            case .ok: .green
            case .busy, .slow, .unknown, .starting: .yellow
            case .stopped, .failing, .silent, .lost: .red
            case .off, .stopping, .replaced: .dim
            }
        return Table.Cell(state.name(in: .english), style)
    }
}
