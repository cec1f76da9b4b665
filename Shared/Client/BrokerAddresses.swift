import CarameloAMQP
import CarameloConnections
import Glibc

/// Finds the broker's address for a command-line program, from an option or the environment.
package enum BrokerAddresses {
    /// Returns the broker's nodes from the option `--url`, or else from `AMQP_URL`, or else
    /// `amqp://guest:guest@127.0.0.1:5672/`. `TLS_CA_FILE`, `TLS_CERT_FILE` and `TLS_KEY_FILE` apply to `amqps`.
    /// - Parameters:
    ///   - option: the value of `--url`, or nil if the option was not given; see ``url(ofOption:)``.
    ///   - source: the option's name for error messages.
    /// - Throws: ``ClientError/wrongAddress(_:_:)``, which names the invalid option or variable.
    package static func find(
        option: String? = nil, named source: String = "--url"
    ) throws(ClientError) -> [AMQPAddress] {
        let files = try tlsFiles()
        do {
            return try AMQPAddress.list(
                option.map(url(ofOption:)) ?? variable("AMQP_URL") ?? "amqp://guest:guest@127.0.0.1:5672/", files: files
            )
        } catch {
            throw .wrongAddress(option == nil ? "AMQP_URL" : source, "\(error)")
        }
    }

    /// Returns the URL for a value of `--url`. For `-`, the URL is read from the first line of standard input, which
    /// keeps the password out of the process list.
    package static func url(ofOption option: String) -> String {
        guard option == "-" else { return option }
        if isatty(STDIN_FILENO) == 1 { return getpass("URL (not shown): ").map { String(cString: $0) } ?? "" }
        // Read byte by byte, because a file to import may follow on the same input.
        var line: [UInt8] = []
        var byte: UInt8 = 0
        while line.count < 65_536, read(STDIN_FILENO, &byte, 1) == 1, byte != UInt8(ascii: "\n") { line.append(byte) }
        return String(decoding: line, as: UTF8.self)
    }

    private static func tlsFiles() throws(ClientError) -> TLSFiles {
        do { return try TLSFiles(variable) } catch { throw .wrongAddress(error.variable, error.problem) }
    }

    /// Returns the value of an environment variable without trailing line breaks; nil if it is unset or empty.
    package static func variable(_ name: String) -> String? {
        let value = getenv(name).map { String(cString: $0).withoutFinalLineBreaks }
        return value?.isEmpty == true ? nil : value
    }
}
