import ArgumentParser
import CarameloAMQP
import CarameloClient
import CarameloCommandLine
import CarameloConnections
import CarameloContract
import CarameloLanguages
import CarameloManagement
import CarameloRuntime
import Glibc

/// The command `dead-letter doctor`, which checks the broker's configuration and prints the ``Diagnosis``.
struct Doctor: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Compares the broker with what the services declare, and says how to repair what is wrong.",
        discussion: """
            The command reads the management API and changes nothing. User and vhost are those of AMQP_URL unless \
            --url and --vhost say otherwise; the user needs the tag monitoring. Set FAST_RETRY, AMQP_TOPOLOGY and \
            BROKER_FAILOVER_SECONDS as for the services, because the broker is checked against them. The API \
            does not show the nodes' consumer_timeout and cluster_partition_handling.

            A problem is reported only if it persists for 6 s, or 20 s for a stuck retry queue. Warnings do not change \
            the exit status, and --json omits them.

            Examples:
              dead-letter doctor
              ADMIN_URL=http://admin:secret@broker:15672 dead-letter doctor --vhost /bookings --json
              dead-letter doctor --url - <file-with-the-url

            Exit status: 0 no findings, 1 problems found, 2 wrong usage, 4 the broker can't be reached or queried.
            """)

    @Option(
        help: ArgumentHelp(
            "The management API, instead of ADMIN_URL or port 15672 of the broker; - reads it from standard input, which hides the password from other users.",
            valueName: "url"))
    var url: String?

    @Option(help: "The vhost, instead of the vhost in AMQP_URL.")
    var vhost: String?

    @Flag(help: "Print one line of JSON for each finding, and nothing else.")
    var json = false

    func run() async throws {
        let (api, vhost, topology, failoverTime) = try settings()
        do {
            var diagnosis = try diagnose(api, vhost, topology, failoverTime)
            // Report only findings that persist. The broker's statistics lag by seconds, a dead-lettered message stays
            // briefly in its source queue, and a disconnected service soon reconnects.
            for round in 1...10 where diagnosis?.findings.contains(where: { round <= 3 || $0.mayBeTransient }) == true {
                try await Task.sleep(for: .seconds(2))
                let earlier = diagnosis
                diagnosis = try diagnose(api, vhost, topology, failoverTime)
                if let earlier { diagnosis?.keepFindings(alsoIn: earlier) }
            }
            try report(diagnosis)
        } catch let failure as BrokerAPI.Failure {
            throw printError("\(failure)", 4)
        }
    }

    private func diagnose(_ api: BrokerAPI, _ vhost: String, _ topology: Topology, _ failoverTime: Duration) throws
        -> Diagnosis?
    {
        try BrokerState(api, vhost: vhost).map { state in
            Diagnosis(state, topology, vhost: vhost, failoverTime: failoverTime) { binding in
                api.address([
                    "bindings", vhost, "e", binding.source, binding.isToExchange ? "e" : "q", binding.destination,
                    binding.text("properties_key"),
                ])
            }
        }
    }

    private func settings() throws -> (BrokerAPI, vhost: String, Topology, failoverTime: Duration) {
        do {
            let settings = try Settings()
            let broker = settings.broker[0]
            let host = broker.host.contains(":") ? "[\(broker.host)]" : broker.host
            let defaultURL = "\(broker.isTLS ? "https" : "http")://\(host)"
            let given = url.map(BrokerAddresses.url(ofOption:)) ?? settings.text("ADMIN_URL", default: defaultURL)
            let api = try BrokerAPI(
                ServerURL(given, schemes: ["http", "https"]), login: (broker.user, broker.password),
                tag: "monitoring or administrator", files: settings.files)
            let topology = Topology(
                retrySchedule: RetrySchedule(fast: settings.fastRetry), isOperators: settings.checksTopology)
            return (api, vhost ?? broker.vhost, topology, try settings.brokerFailoverTime())
        } catch let invalid as ServerURL.Invalid {
            throw printError("\(url == nil ? "ADMIN_URL" : "--url"): \(invalid)", 2)
        } catch {
            throw printError("\(error)", 2)
        }
    }

    private func printError(_ line: String, _ status: Int32) -> ExitCode {
        Output.error.line("doctor: \(line)")
        return ExitCode(status)
    }

    private func report(_ diagnosis: Diagnosis?) throws {
        let findings =
            diagnosis?.findings ?? [
                Finding(
                    subject: "the vhost", problem: "does not exist",
                    fix: Diagnosis.runSetup)
            ]
        for finding in findings {
            if json {
                Output.standard.line(JSON.encode(finding))
            } else {
                Output.standard.line(
                    "\(Output.standard.styled(finding.subject.printable, .red)) \(finding.problem.printable)")
                Output.standard.line("    fix: \(finding.fix.printable)")
            }
        }
        if !json, let diagnosis {
            let allClear = "No problems found: \(diagnosis.summary)."
            Output.standard.line(
                findings.isEmpty ? allClear : "\(NumberFormat.count(findings.count, "problem")) found.")
            for warning in diagnosis.warnings { Output.standard.line("Warning: \(warning.printable)") }
            if diagnosis.state.consumed == nil {
                let unknown =
                    "Consumers are not checked, nor are stuck retry queues, because the broker's statistics are off; to see the consumers: "
                Output.standard.line(unknown + diagnosis.rabbitmqctl("list_consumers"))
            }
        }
        if !findings.isEmpty { throw ExitCode(1) }
    }
}
