import ArgumentParser
import CarameloAMQP
import CarameloClient
import CarameloCommandLine
import CarameloConnections
import CarameloContract
import CarameloLanguages
import CarameloManagement

/// An error that ends an administrative command, with the message and the exit status to report.
struct AdminFailure: Error {
    let message: String
    var status: Int32 = 1

    static func invalid(_ setting: String, _ problem: String) -> AdminFailure {
        AdminFailure(message: "\(setting): \(problem)", status: setting.hasPrefix("--") ? 64 : 78)
    }
}

/// The options of the subcommands that use RabbitMQ's management API.
struct AdminOptions: ParsableArguments {
    static let help = """
        Set BROKER_ADMIN_URL to RabbitMQ's management API with an administrator's login, such as \
        https://admin:secret@broker:15671.

        Exit status: 0 done, 1 refused, 64 wrong usage, 69 the broker can't be reached or refuses the login, 78 \
        invalid environment variable.
        """

    @Option(
        help: ArgumentHelp(
            "The management API, instead of BROKER_ADMIN_URL; - reads it from standard input, which hides the password from other users.",
            valueName: "url"))
    var url: String?

    @Option(help: "The virtual host. (default: that of the AMQP URLs in the environment, or /)")
    var vhost: String?

    @Flag(help: "Print one JSON object per line.")
    var json = false

    func validate() throws {
        // These names would address another resource of the API.
        if ["", ".", ".."].contains(vhost) { throw ValidationError("--vhost must be the name of a virtual host.") }
    }

    /// Runs `work`, and turns its failure into a message and an exit status.
    func reportingFailures(_ work: () throws -> Void) throws {
        let failure: AdminFailure
        do {
            return try work()
        } catch let error as AdminFailure {
            failure = error
        } catch let error as BrokerAPI.Failure {
            failure = AdminFailure(message: error.description, status: 400..<500 ~= error.status ?? 0 ? 1 : 69)
        } catch let error as TLSFiles.Wrong {
            failure = .invalid(error.variable, error.problem)
        } catch let error as ClientError {
            failure = AdminFailure(message: "\(error)", status: error.exitCode)
        }
        Output.error.line("bookings: \(failure.message.printable)")
        throw ExitCode(failure.status)
    }

    func virtualHost(default name: String? = nil) throws -> VirtualHost {
        let setting = url == nil ? "BROKER_ADMIN_URL" : "--url"
        let incomplete = AdminFailure.invalid(
            setting, "must be the management API's URL with an administrator's login: http://USER:PASSWORD@HOST:15672")
        guard let text = url.map(BrokerAddresses.url(ofOption:)) ?? BrokerAddresses.variable(setting) else {
            throw incomplete
        }
        let address: ServerURL
        do {
            address = try ServerURL(text, schemes: ["http", "https"])
        } catch {
            throw AdminFailure.invalid(setting, "\(error)")
        }
        guard address.user != nil else { throw incomplete }
        // A single request creates all missing quorum queues.
        let api = try BrokerAPI(address, tag: "administrator", seconds: 180, files: TLSFiles(BrokerAddresses.variable))
        return VirtualHost(api: api, name: try vhost ?? name ?? BrokerAddresses.find()[0].vhost)
    }

    /// A client for queries to the services; nil unless `AMQP_URL` has a login for the same virtual host.
    func serviceClient() -> BookingClient? {
        guard BrokerAddresses.variable("AMQP_URL") != nil, let addresses = try? BrokerAddresses.find(),
            vhost ?? addresses[0].vhost == addresses[0].vhost
        else { return nil }
        return BookingClient(addresses: addresses, name: Broker.ownName)
    }

    func print(_ text: String, orJSON value: some Encodable) {
        if json { Output.standard.line(JSON.encode(value)) } else { Output.standard.line(text.printable) }
    }
}
