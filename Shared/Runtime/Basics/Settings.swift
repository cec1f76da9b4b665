import CarameloAMQP
import CarameloConnections
import CarameloContract
import CarameloTime
import Glibc
import Logging

/// A service's settings, which come from environment variables.
///
/// The settings that all services share are properties. A service reads its own settings with ``text(_:default:)`` and
/// ``integer(_:default:in:)``.
package struct Settings: Sendable {
    private let environment: @Sendable (String) -> String?

    /// The broker's nodes: `AMQP_URL`, a comma-separated list; default `amqp://guest:guest@127.0.0.1:5672/`.
    package let broker: [AMQPAddress]
    /// The files for TLS connections: `TLS_CA_FILE`, `TLS_CERT_FILE`, `TLS_KEY_FILE`.
    package let files: TLSFiles
    /// Where the operations port listens: `HTTP_HOST`, default 127.0.0.1.
    package let httpHost: String
    /// The operations port: `HTTP_PORT`, where 0 selects a free port.
    package let httpPort: Int
    /// The minimum log level: `LOG_LEVEL`, default info.
    package let logLevel: Logger.Level
    /// Whether log lines are JSON: `LOG_FORMAT`, `text` (default) or `json`.
    package let logsJSON: Bool
    /// Whether retry delays are divided by ten: `FAST_RETRY`, `0` (default) or `1`.
    package let fastRetry: Bool
    /// Whether an operator declares exchanges, queues and bindings: `AMQP_TOPOLOGY`, `declare` (default) or `check`.
    package let checksTopology: Bool
    /// The installation's currency: `CURRENCY`, default COP.
    package let currency: Currency
    /// The effective values of the settings in which replicas must agree, as far as the service has read them.
    let compared = ComparedSettings()

    /// The virtual host in `AMQP_URL`.
    package var virtualHost: String { broker[0].vhost }

    /// Reads and checks the settings that all services share.
    /// - Parameters:
    ///   - defaultPort: the operations port if `HTTP_PORT` is not set.
    ///   - environment: returns the value of a variable. By default it reads the process's environment.
    /// - Throws: ``ConfigurationError`` for the first invalid setting.
    package init(
        defaultPort: Int = 0,
        environment: @escaping @Sendable (String) -> String? = { name in getenv(name).map { String(cString: $0) } }
    ) throws(ConfigurationError) {
        self.environment = environment
        let url = Self.read(environment, "AMQP_URL") ?? "amqp://guest:guest@127.0.0.1:5672/"
        do { files = try TLSFiles { Self.read(environment, $0) } } catch {
            throw ConfigurationError(error.variable, error.problem)
        }
        do { broker = try AMQPAddress.list(url, files: files) } catch {
            throw ConfigurationError("AMQP_URL", "\(error)")
        }
        httpHost = Self.read(environment, "HTTP_HOST") ?? "127.0.0.1"
        httpPort = try Self.integer(Self.read(environment, "HTTP_PORT"), "HTTP_PORT", defaultPort, 0...65535)
        let level = Self.read(environment, "LOG_LEVEL") ?? "info"
        guard let logLevel = Logger.Level(rawValue: level.lowercased()) else {
            let known = Logger.Level.allCases.map(\.rawValue).joined(separator: ", ")
            throw ConfigurationError("LOG_LEVEL", "'\(level)' is not one of \(known)")
        }
        self.logLevel = logLevel
        logsJSON = try Self.choice(environment, "LOG_FORMAT", ["text", "json"]) == 1
        fastRetry = try Self.choice(environment, "FAST_RETRY", ["0", "1"]) == 1
        checksTopology = try Self.choice(environment, "AMQP_TOPOLOGY", ["declare", "check"]) == 1
        let code = Self.read(environment, Currency.variable) ?? Currency.cop.code
        guard let currency = Currency(code) else {
            throw ConfigurationError(
                Currency.variable, "'\(code)' is not an ISO 4217 code with two decimals, such as EUR")
        }
        self.currency = currency
        compared.record("FAST_RETRY", fastRetry ? "1" : "0")
    }

    /// The value of a variable, or the default if the variable is unset or empty.
    package func text(_ variable: String, default defaultValue: String) -> String {
        let value = Self.read(environment, variable) ?? defaultValue
        compared.record(variable, value)
        return value
    }

    /// The integer value of a variable, or the default if the variable is unset or empty.
    /// - Throws: ``ConfigurationError`` if the value is not an integer within `range`.
    package func integer(
        _ variable: String, default defaultValue: Int, in range: ClosedRange<Int>
    ) throws(ConfigurationError) -> Int {
        let value = try Self.integer(Self.read(environment, variable), variable, defaultValue, range)
        compared.record(variable, "\(value)")
        return value
    }

    /// The time within which the broker requeues the messages of a lost node's consumers: `BROKER_FAILOVER_SECONDS`. By
    /// default, RabbitMQ declares a node lost after at most 75 s, and version 4.3 then waits for another 60 s.
    package func brokerFailoverTime() throws(ConfigurationError) -> Duration {
        .seconds(try integer("BROKER_FAILOVER_SECONDS", default: 150, in: 30...3_600))
    }

    /// The value of a variable that is `0` or `1`, or the default if the variable is unset or empty.
    /// - Throws: ``ConfigurationError`` for any other value.
    package func flag(_ variable: String, default defaultValue: Bool) throws(ConfigurationError) -> Bool {
        var value = defaultValue
        if Self.read(environment, variable) != nil { value = try Self.choice(environment, variable, ["0", "1"]) == 1 }
        compared.record(variable, value ? "1" : "0")
        return value
    }

    /// The case that a variable names, or the first case if the variable is unset or empty.
    /// - Throws: ``ConfigurationError`` for any other value.
    package func choice<Choice: CaseIterable & RawRepresentable<String>>(
        _ variable: String
    ) throws(ConfigurationError) -> Choice {
        let all = Array(Choice.allCases)
        return all[try Self.choice(environment, variable, all.map(\.rawValue))]
    }

    /// The time zone that `REPORT_TIME_ZONE` names, or the default zone.
    /// - Throws: ``ConfigurationError`` if the system doesn't know the zone.
    package func localClock() throws(ConfigurationError) -> LocalClock { try clock(namedBy: LocalClock.variable) }

    /// The time zone in which passengers are told times: that of the variable `override`, or else the installation's.
    /// It is UTC if neither has been chosen.
    /// - Throws: ``ConfigurationError`` if the system doesn't know the zone.
    package func localClock(overriddenBy override: String) throws(ConfigurationError) -> LocalClock {
        let clock = try clock(namedBy: Self.read(environment, override) == nil ? LocalClock.variable : override)
        compared.record(override, clock.name)
        return clock.shownAtAirport(in: nil)
    }

    private func clock(namedBy variable: String) throws(ConfigurationError) -> LocalClock {
        let name = Self.read(environment, variable)
        do {
            var clock = try LocalClock(timeZone: name ?? LocalClock.defaultName)
            clock.isChosen = name != nil || LocalClock.isDefaultLocal(with: currency)
            compared.record(variable, clock.name)
            return clock
        } catch {
            throw ConfigurationError(variable, "\(error)")
        }
    }

    /// The list of settings for a service's `--help`.
    /// - Parameters:
    ///   - port: the default of `HTTP_PORT`.
    ///   - more: the service's own variables, each with its meaning and, in parentheses, its default.
    package static func help(port: Int, more: KeyValuePairs<String, String> = [:]) -> String {
        let all: [(String, String)] =
            [("AMQP_URL", "RabbitMQ URL; separate several nodes with commas (amqp://guest:guest@127.0.0.1:5672/)")]
            + more.map { ($0.key, $0.value) } + [
                ("CURRENCY", "ISO 4217 code with two decimals; the same in all services (COP)"),
                (
                    "TLS_CA_FILE",
                    "PEM file with trusted CA certificates; SMTP and HTTP also trust the system's CAs (unset)"
                ),
                ("TLS_CERT_FILE", "PEM file with a client certificate, for servers that require one (unset)"),
                ("TLS_KEY_FILE", "PEM file with the private key of the client certificate (unset)"),
                ("HTTP_HOST", "address that the HTTP server listens on (127.0.0.1)"),
                ("HTTP_PORT", "port for /livez, /readyz and /metrics; 0 selects a free port (\(port))"),
                ("LOG_LEVEL", "trace, debug, info, notice, warning, error or critical (info)"),
                ("LOG_FORMAT", "text or json (text)"),
                ("FAST_RETRY", "1 divides every retry delay by ten (0)"),
                ("AMQP_TOPOLOGY", "declare: create exchanges and queues; check: only verify that they exist (declare)"),
                ("OTEL_EXPORTER_OTLP_ENDPOINT", "base URL of a trace collector, such as http://127.0.0.1:4318 (unset)"),
                ("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "full URL of the collector, including the path (unset)"),
                (
                    "OTEL_EXPORTER_OTLP_HEADERS",
                    "headers for the collector: name=value,…; also …_TRACES_HEADERS (unset)"
                ),
                ("OTEL_TRACES_EXPORTER", "otlp, or none to disable tracing (otlp)"),
                ("OTEL_SDK_DISABLED", "true disables tracing (false)"),
                ("OTEL_SERVICE_NAME", "service name in traces (the program's name)"),
                ("OTEL_RESOURCE_ATTRIBUTES", "additional resource attributes in traces: name=value,… (unset)"),
                ("OTEL_TRACES_SAMPLER", "[parentbased_]always_on, always_off or traceidratio (parentbased_always_on)"),
                ("OTEL_TRACES_SAMPLER_ARG", "sampling ratio for traceidratio, 0 to 1 (1)"),
            ]
        let lines = all.map { "  \($0.0)\(String(repeating: " ", count: max(1, 18 - $0.0.count)))\($0.1)" }
        return "Runs until SIGTERM or SIGINT. Settings come from the environment (defaults in parentheses):\n"
            + lines.joined(separator: "\n")
    }

    /// The value of a variable, without trailing line breaks, which files and `echo` add to secrets.
    private static func read(_ environment: (String) -> String?, _ variable: String) -> String? {
        let value = environment(variable)?.withoutFinalLineBreaks
        return value?.isEmpty == true ? nil : value
    }

    private static func integer(
        _ text: String?, _ variable: String, _ defaultValue: Int, _ range: ClosedRange<Int>
    ) throws(ConfigurationError) -> Int {
        guard let text else { return defaultValue }
        guard !text.hasPrefix("+"), let value = Int(text), range.contains(value) else {
            throw ConfigurationError(
                variable, "'\(text)' is not an integer from \(range.lowerBound) to \(range.upperBound)")
        }
        return value
    }

    /// The index of a variable's value in `choices`; 0 if the variable is unset or empty.
    private static func choice(
        _ environment: (String) -> String?, _ variable: String, _ choices: [String]
    ) throws(ConfigurationError) -> Int {
        guard let text = read(environment, variable) else { return 0 }
        guard let index = choices.firstIndex(of: text) else {
            throw ConfigurationError(variable, "'\(text)' is neither \(choices.joined(separator: " nor "))")
        }
        return index
    }
}
