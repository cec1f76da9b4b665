import Foundation

/// A certificate authority for tests, created with openssl.
package struct CertificateAuthority: Sendable {
    /// The path of the authority's certificate, which clients must trust.
    package var certificate: String { folder + "/ca.pem" }
    private let folder: String

    package init(in folder: String) async throws {
        self.folder = folder
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        try await openssl(
            "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout",
            folder + "/ca.key", "-out", certificate,
            "-days", "2", "-subj", "/CN=Authority of a test", "-addext", "keyUsage=critical,keyCertSign,cRLSign")
    }

    /// Signs a certificate for `localhost`, and writes it to NAME.pem, its key to NAME.key and the authority's
    /// certificate to ca.pem.
    /// - Parameters:
    ///   - target: the folder for the files. Existing files are replaced.
    ///   - isExpired: whether to create a certificate that expired yesterday.
    package func certify(_ name: String, in target: String, isExpired: Bool = false) async throws {
        try FileManager.default.createDirectory(atPath: target, withIntermediateDirectories: true)
        let files = "\(target)/\(name)"
        let names = folder + "/names"
        try Data("subjectAltName=DNS:localhost\n".utf8).write(to: URL(filePath: names))
        try await openssl(
            "req", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", files + ".key", "-out",
            files + ".csr", "-subj",
            "/CN=localhost")
        // An expired certificate needs a fake clock: OpenSSL before 3.4 has no option for the start of the validity
        // period, and later versions refuse a date in the past.
        try await openssl(
            "x509", "-req", "-in", files + ".csr", "-CA", certificate, "-CAkey", folder + "/ca.key", "-CAcreateserial",
            "-days", "2", "-extfile", names, "-out", files + ".pem", at: isExpired ? "-3d" : nil)
        try Data(contentsOf: URL(filePath: certificate)).write(to: URL(filePath: target + "/ca.pem"))
    }

    /// - Parameter time: the time that openssl sees, in the format of `faketime`.
    private func openssl(_ arguments: String..., at time: String? = nil) async throws {
        let openssl = "/usr/bin/openssl"
        let done =
            if let time { try await run("/usr/bin/faketime", ["-f", time, openssl] + arguments) } else {
                try await run(openssl, arguments)
            }
        guard done.status == 0 else { throw TestFailure("openssl \(arguments): \(done.errors)") }
    }
}
