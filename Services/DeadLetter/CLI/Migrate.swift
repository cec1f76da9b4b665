import ArgumentParser
import CarameloAMQP
import CarameloClient
import CarameloCommandLine
import CarameloConnections
import CarameloContract
import CarameloLanguages
import Glibc

/// `dead-letter migrate`
struct Migrate: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Copies all letters, with their history, from another broker.",
        discussion: """
            First let dead-letter run at the old broker until its queue dead-letters is empty, and stop it there. \
            Start it at the new broker, where it may have letters already.

            AMQP_URL is the new broker. OLD_AMQP_URL, or the first line of standard input, has the URL of the old \
            broker, with the login that dead-letter had there. TLS_CA_FILE, TLS_CERT_FILE and TLS_KEY_FILE apply to \
            both.

            The command may be interrupted and run again: no letter is copied twice. Replays that were running are \
            stopped, and `dead-letter replay --resume` resumes them.

            Example:
              OLD_AMQP_URL=amqp://dead-letter:…@old-host/ dead-letter migrate

            Exit status: 0 all letters were copied, 1 refused, 78 a wrong URL, 69 a broker can't be reached.
            """)

    func run() throws {
        do {
            let new = try BrokerAddresses.find()
            let old = try Self.oldBroker(new[0].files)
            var last = ContinuousClock.now
            let migration = Migration(old: old, new: new) { done, all in
                guard .now - last > .seconds(5) else { return }
                last = .now
                Output.error.line("\(NumberFormat.count(done)) of \(NumberFormat.count(all)) letters")
            }
            let result = try migration.run()
            Output.standard.line(
                "\(count(result.letters)) at the new broker, \(NumberFormat.count(result.copied)) of them new"
            )
        } catch {
            Output.error.line("dead-letter: \("\(error)".printable)")
            switch error {
            case is Migration.Refused: throw ExitCode(1)
            case let error as ClientError: throw ExitCode(error.exitCode)
            default: throw ExitCode(69)
            }
        }
    }

    private static func oldBroker(_ files: TLSFiles) throws(ClientError) -> [AMQPAddress] {
        let variable = "OLD_AMQP_URL"
        var url = BrokerAddresses.variable(variable) ?? ""
        if url.isEmpty, isatty(STDIN_FILENO) == 0 { url = BrokerAddresses.url(ofOption: "-") }
        if url.isEmpty { throw .wrongAddress(variable, "not set, and standard input has no URL") }
        do { return try AMQPAddress.list(url, files: files) } catch { throw .wrongAddress(variable, "\(error)") }
    }
}
