import CarameloCCrypto
import CarameloConnections
import Glibc

/// A TLS session on a connected socket. The socket must have read and write timeouts. The server's certificate and host
/// name are always verified.
@safe final class RedisTLS {
    private let session: OpaquePointer

    /// Performs the handshake.
    /// - Throws: ``RedisError`` if the server's certificate is not trusted, or if the handshake fails or times out.
    init(on socket: Int32, to address: RedisAddress) throws(RedisError) {
        let context = try unsafe Self.context(address.files)
        defer { unsafe SSL_CTX_free(context) }
        guard let session = unsafe SSL_new(context) else { throw Self.setupFailure("can't create a TLS session") }
        unsafe self.session = unsafe session
        // An IP address is verified against the certificate like a name, but must not be sent in SNI.
        let isName = !address.host.contains(":") && address.host.contains(where: \.isLetter)
        guard unsafe SSL_set_fd(session, socket) == 1, unsafe SSL_set1_host(session, address.host) == 1,
            unsafe !isName || caramelo_ssl_name_host(session, address.host) == 1
        else { throw Self.setupFailure("can't create a TLS session") }
        do throws(RedisError) { _ = try call { unsafe SSL_connect(session) } } catch {
            if let certificateError = certificateError() { throw certificateError }
            throw error.code == .timedOut
                ? RedisError(.timedOut, "no reply to the TLS handshake, which rediss:// requires") : error
        }
    }

    deinit { unsafe SSL_free(session) }

    /// Reads at least one byte, and returns the number of bytes read.
    func read(into buffer: UnsafeMutableRawBufferPointer) throws(RedisError) -> Int {
        try call { unsafe SSL_read(session, buffer.baseAddress, Int32(buffer.count)) }
    }

    /// Writes at least one byte, and returns the number of bytes written.
    func write(_ bytes: UnsafeRawBufferPointer) throws(RedisError) -> Int {
        try call { unsafe SSL_write(session, bytes.baseAddress, Int32(clamping: bytes.count)) }
    }

    /// Calls an OpenSSL function, and retries the call if a signal interrupts it.
    /// - Returns: the function's result, which is positive.
    private func call(_ body: () -> Int32) throws(RedisError) -> Int {
        while true {
            ERR_clear_error()
            let result = body()
            let number = errno
            if result > 0 { return Int(result) }
            let kind = unsafe SSL_get_error(session, result)
            let isWaiting = [SSL_ERROR_WANT_READ, SSL_ERROR_WANT_WRITE].contains(kind)
            if isWaiting, number == EINTR { continue }
            // The socket is blocking, so WANT_READ or WANT_WRITE means that its timeout has expired.
            throw isWaiting ? .noReply : Self.failure(kind, errno: number)
        }
    }

    /// Creates an OpenSSL context. The files are read for each connection, so that renewed certificates take effect
    /// without a restart.
    private static func context(_ files: TLSFiles) throws(RedisError) -> OpaquePointer {
        guard let context = unsafe SSL_CTX_new(TLS_client_method()) else { throw setupFailure("TLS can't be used") }
        do throws(RedisError) {
            guard unsafe caramelo_ssl_require_tls12(context) == 1 else { throw setupFailure("TLS can't be used") }
            unsafe SSL_CTX_set_verify(context, SSL_VERIFY_PEER, nil)
            if let authorities = files.authorities {
                guard unsafe SSL_CTX_load_verify_locations(context, authorities, nil) == 1 else {
                    throw setupFailure("TLS_CA_FILE: there are no certificates in '\(authorities)'")
                }
            } else {
                unsafe SSL_CTX_set_default_verify_paths(context)
            }
            guard let certificate = files.certificate, let key = files.key else { return unsafe context }
            // Fail for an encrypted key, instead of prompting for its passphrase.
            unsafe SSL_CTX_set_default_passwd_cb(context) { _, _, _, _ in 0 }
            guard unsafe SSL_CTX_use_certificate_chain_file(context, certificate) == 1,
                unsafe SSL_CTX_use_PrivateKey_file(context, key, SSL_FILETYPE_PEM) == 1
            else {
                throw setupFailure(
                    "TLS_CERT_FILE, TLS_KEY_FILE: '\(certificate)' and '\(key)' are not a matching certificate and key")
            }
            return unsafe context
        } catch {
            unsafe SSL_CTX_free(context)
            throw error
        }
    }

    private static func setupFailure(_ text: String) -> RedisError { RedisError(.connectionLost, text) }

    /// The error for an untrusted server certificate; `nil` if verification has not failed.
    private func certificateError() -> RedisError? {
        let result = unsafe Int32(clamping: SSL_get_verify_result(session))
        switch result {
        case X509_V_OK: return nil
        case X509_V_ERR_HOSTNAME_MISMATCH, X509_V_ERR_IP_ADDRESS_MISMATCH:
            return RedisError(.connectionLost, "its certificate does not match the host in REDIS_URL")
        default:
            let reason = unsafe String(cString: X509_verify_cert_error_string(Int(result)))
            return RedisError(
                .connectionLost,
                "its certificate has expired, or is not signed by a CA in TLS_CA_FILE (\(reason))")
        }
    }

    private static func failure(_ kind: Int32, errno number: Int32) -> RedisError {
        if kind == SSL_ERROR_ZERO_RETURN { return .closedByServer }
        if kind == SSL_ERROR_SYSCALL { return number == 0 ? .closedByServer : RedisError(errno: number) }
        let code = ERR_peek_error()
        let text = unsafe ERR_reason_error_string(code).map { unsafe String(cString: $0) } ?? "TLS failed"
        if text.contains("unexpected eof") { return .closedByServer }
        // A server sends an alert, often after the handshake, if the client certificate is missing or untrusted.
        if text.contains("alert") { return RedisError(.connectionLost, "the server refused the connection: \(text)") }
        return RedisError(.connectionLost, "the server does not support TLS, which rediss:// requires (\(text))")
    }
}
