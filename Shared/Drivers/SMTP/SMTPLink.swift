import CarameloCCurl

/// Wraps a libcurl handle for one mail server. libcurl keeps the connection open between mails, and reconnects if the
/// connection is lost.
///
/// The class is not `Sendable`, which confines it to its actor's thread.
@safe final class SMTPLink {
    private let handle: UnsafeMutableRawPointer
    private let errorBuffer: UnsafeMutablePointer<CChar>
    private let transfer: SMTPTransfer
    private let timeouts: SMTPTimeouts
    private var mailCount = 0
    /// Whether the short connect timeout has been replaced by the longer timeout for the login.
    private var hasConnected = false

    /// libcurl must be initialized once per process.
    private static let isSetUp = curl_global_init(Int(CURL_GLOBAL_DEFAULT)) == CURLE_OK

    /// Configures the handle. The first transfer opens the connection.
    init(server: SMTPServer, timeouts: SMTPTimeouts) throws(SMTPUnavailable) {
        self.timeouts = timeouts
        transfer = SMTPTransfer(timeouts)
        caramelo_curl_block_sigpipe()
        guard Self.isSetUp, let opened = unsafe curl_easy_init() else {
            throw SMTPUnavailable("the client library can't be set up")
        }
        unsafe handle = opened
        unsafe errorBuffer = .allocate(capacity: Int(CURL_ERROR_SIZE))
        unsafe errorBuffer.initialize(repeating: 0, count: Int(CURL_ERROR_SIZE))
        try installCallbacks()
        try set(CURLOPT_URL, server.url)
        // Ignore the proxy in the environment, which is meant for HTTP.
        try set(CURLOPT_PROXY, "")
        try set(CURLOPT_NOSIGNAL, 1)
        try set(CURLOPT_TCP_KEEPALIVE, 1)
        // libcurl opens a new connection for a new token, and would keep the previous connection open.
        try set(CURLOPT_MAXCONNECTS, 1)
        // libcurl has a single timeout for all replies. Set it above all of ours, which `SMTPTransfer` enforces.
        try set(CURLOPT_SERVER_RESPONSE_TIMEOUT, 3_600)
        try configureTLS(server)
        if let user = server.user { try set(CURLOPT_USERNAME, user) }
        if server.tokenFile != nil { try set(CURLOPT_LOGIN_OPTIONS, "AUTH=XOAUTH2") }
        if let password = server.password {
            try set(CURLOPT_PASSWORD, password)
            // libcurl would try NTLM and Kerberos first, and fail.
            try set(CURLOPT_LOGIN_OPTIONS, "AUTH=PLAIN;AUTH=LOGIN")
        }
    }

    deinit {
        // The clean-up sends QUIT and calls our callbacks. Switch off the progress callback, which would use this
        // object while it is freed.
        _ = unsafe caramelo_curl_set_number(handle, CURLOPT_NOPROGRESS, 1)
        unsafe curl_easy_cleanup(handle)
        unsafe errorBuffer.deallocate()
    }

    /// Whether the last transfer reused an open connection.
    var wasReused: Bool { unsafe caramelo_curl_new_connections(handle) == 0 }

    /// Whether the next mail needs a new connection. By default, Exim accepts the mails after a session's tenth, but
    /// leaves them for its next queue run (`smtp_accept_queue_per_connection`).
    var isUsedUp: Bool { transfer.dialogue.isExim && mailCount >= 10 }

    /// Whether the server supports SMTPUTF8; `nil` before EHLO.
    var hasUTF8: Bool? { transfer.dialogue.hasUTF8 }

    /// Verifies that the server responds, after connecting and logging in if necessary.
    /// - Parameter sender: if given, the check starts a mail from and to this address, and then aborts it with RSET.
    func check(from sender: MailAddress? = nil, within limit: Duration? = nil) throws(SMTPUnavailable) {
        guard let sender else { return try run("NOOP", within: limit) }
        try run("MAIL FROM:<\(sender)>", within: limit)
        // Some servers refuse a client only at RCPT. It does not matter whether this recipient exists.
        try run("RCPT TO:<\(sender)>", mayBeRefused: true, within: limit)
        try run("RSET", within: limit)
    }

    /// Sends one SMTP command.
    private func run(_ command: String, mayBeRefused: Bool = false, within limit: Duration?) throws(SMTPUnavailable) {
        try set(CURLOPT_UPLOAD, 0)
        try set(CURLOPT_NOBODY, 1)
        // libcurl percent-decodes a custom command.
        try set(CURLOPT_CUSTOMREQUEST, command.replacing("%", with: "%25"))
        let code = perform([], within: limit)
        if code == CURLE_OK { return }
        // For most failures this call throws an error with a more precise description.
        _ = try classify(code)
        if !mayBeRefused { throw SMTPUnavailable(describe(code)) }
    }

    /// Sends one mail.
    /// - Throws: ``SMTPUnavailable`` for a failure that is not specific to the mail.
    func send(_ mail: [UInt8], from sender: MailAddress, to recipient: MailAddress) throws(SMTPUnavailable)
        -> SMTPResult
    {
        mailCount += 1
        try set(CURLOPT_NOBODY, 0)
        try set(CURLOPT_UPLOAD, 1)
        try set(CURLOPT_MAIL_FROM, sender.description)
        let recipients = unsafe curl_slist_append(nil, recipient.description)
        defer { unsafe curl_slist_free_all(recipients) }
        let codes = unsafe [
            caramelo_curl_set_list(handle, CURLOPT_MAIL_RCPT, recipients),
            caramelo_curl_set_size(handle, CURLOPT_INFILESIZE_LARGE, Int64(mail.count)),
        ]
        guard unsafe recipients != nil, codes.allSatisfy({ $0 == CURLE_OK }) else {
            throw SMTPUnavailable("out of memory")
        }
        defer { _ = unsafe caramelo_curl_set_list(handle, CURLOPT_MAIL_RCPT, nil) }
        let code = perform(mail)
        return code == CURLE_OK ? .sent : try classify(code)
    }

    /// Call this before each transfer, because libcurl may log in again at any of them.
    func setToken(_ token: String) throws(SMTPUnavailable) { try set(CURLOPT_XOAUTH2_BEARER, token) }

    private func perform(_ mail: [UInt8], within limit: Duration? = nil) -> CURLcode {
        transfer.start(mail, within: limit)
        unsafe errorBuffer[0] = 0
        hasConnected = false
        guard setConnectTimeout(timeouts.connection), setReuse(true) else { return CURLE_BAD_FUNCTION_ARGUMENT }
        return unsafe curl_easy_perform(handle)
    }

    /// Whether to continue the current transfer. libcurl's progress callback calls this method.
    ///
    /// libcurl's connect timeout also covers the login. The timeout starts short, so that libcurl soon tries the host's
    /// next address if one address is dead. It is extended as soon as the TCP connection is open.
    fileprivate func mayContinue() -> Bool {
        if !hasConnected, unsafe caramelo_curl_is_connected(handle) != 0 {
            hasConnected = setConnectTimeout(timeouts.preparation * 2)
        }
        if transfer.mayContinue() { return true }
        // Otherwise libcurl would send the next mail on this connection while the server still processes this mail.
        _ = setReuse(false)
        return false
    }

    private func setReuse(_ isOn: Bool) -> Bool {
        unsafe caramelo_curl_set_number(handle, CURLOPT_FORBID_REUSE, isOn ? 0 : 1) == CURLE_OK
    }

    private func setConnectTimeout(_ limit: Duration) -> Bool {
        let milliseconds = limit / .milliseconds(1)
        return unsafe caramelo_curl_set_number(handle, CURLOPT_CONNECTTIMEOUT_MS, Int(milliseconds)) == CURLE_OK
    }

    /// Converts a failed transfer into the mail's result, or throws if the failure is not specific to the mail.
    private func classify(_ code: CURLcode) throws(SMTPUnavailable) -> SMTPResult {
        switch transfer.abortReason {
        case .interrupted: return .interrupted
        case .abandoned:
            var failure = SMTPUnavailable.silent
            failure.isAbandoned = true
            failure.mayHaveArrived = transfer.dialogue.isMailSent
            throw failure
        case .timedOut: return try transfer.dialogue.classify(failure: "no answer in time", isTimeout: true)
        case nil:
            return try transfer.dialogue.classify(
                failure: describe(code), isTimeout: code == CURLE_OPERATION_TIMEDOUT)
        }
    }

    private func describe(_ code: CURLcode) -> String {
        let text = unsafe String(cString: errorBuffer)
        return text.isEmpty ? unsafe String(cString: curl_easy_strerror(code)) : text
    }

    private func configureTLS(_ server: SMTPServer) throws(SMTPUnavailable) {
        let level =
            switch server.encryption {
            case .implicit, .required: caramelo_curl_tls_always
            case .opportunistic: caramelo_curl_tls_offered
            case .never: caramelo_curl_tls_never
            }
        try set(CURLOPT_USE_SSL, level)
        try set(CURLOPT_SSLVERSION, caramelo_curl_tls_1_2)
        if let authorities = server.authorities { try set(CURLOPT_CAINFO, authorities) }
        if server.encryption == .opportunistic {
            // An attacker who could forge a certificate could also hide the offer of STARTTLS. Verification would add
            // no security, and would block mails to servers with self-signed certificates.
            try set(CURLOPT_SSL_VERIFYPEER, 0)
            try set(CURLOPT_SSL_VERIFYHOST, 0)
        }
    }

    private func installCallbacks() throws(SMTPUnavailable) {
        let context = unsafe Unmanaged.passUnretained(transfer).toOpaque()
        let codes = unsafe [
            caramelo_curl_set_error_buffer(handle, errorBuffer),
            caramelo_curl_drop_output(handle),
            caramelo_curl_set_reader(
                handle,
                { buffer, size, count, context in
                    guard let buffer = unsafe buffer, let context = unsafe context else { return 0 }
                    let space = unsafe UnsafeMutableRawBufferPointer(start: buffer, count: size * count)
                    return unsafe Unmanaged<SMTPTransfer>.fromOpaque(context).takeUnretainedValue().read(into: space)
                }, context),
            caramelo_curl_set_witness(
                handle,
                { _, kind, bytes, count, context in
                    guard let bytes = unsafe bytes, let context = unsafe context else { return 0 }
                    let data = unsafe UnsafeRawBufferPointer(start: bytes, count: count)
                    unsafe Unmanaged<SMTPTransfer>.fromOpaque(context).takeUnretainedValue().record(data, kind)
                    return 0
                }, context),
            caramelo_curl_set_clock(
                handle,
                { context, _, _, _, _ in
                    guard let context = unsafe context else { return 0 }
                    return unsafe Unmanaged<SMTPLink>.fromOpaque(context).takeUnretainedValue().mayContinue() ? 0 : 1
                }, Unmanaged.passUnretained(self).toOpaque()),
        ]
        guard codes.allSatisfy({ $0 == CURLE_OK }) else { throw SMTPUnavailable("the client library can't be set up") }
    }

    private func set(_ option: CURLoption, _ value: Int) throws(SMTPUnavailable) {
        try expect(unsafe caramelo_curl_set_number(handle, option, value))
    }

    private func set(_ option: CURLoption, _ value: String) throws(SMTPUnavailable) {
        try expect(unsafe caramelo_curl_set_text(handle, option, value))
    }

    /// Throws if libcurl has rejected an option. A libcurl without TLS, for example, must not silently send plain text.
    private func expect(_ code: CURLcode) throws(SMTPUnavailable) {
        guard code == CURLE_OK else {
            throw SMTPUnavailable("can't set a libcurl option: \(unsafe String(cString: curl_easy_strerror(code)))")
        }
    }
}
