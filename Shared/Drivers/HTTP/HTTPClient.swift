import CarameloCCurl
import CarameloConnections

/// An HTTP client on libcurl. Each call blocks its thread until it ends or times out.
package final class HTTPClient {
    /// The error for a request that got no response, or for a libcurl option that could not be set.
    package struct Failure: Error, CustomStringConvertible {
        /// The reason, for logs and users. It never contains a password.
        package let description: String
    }

    private let handle: UnsafeMutableRawPointer
    private let errorBuffer = UnsafeMutablePointer<CChar>.allocate(capacity: Int(CURL_ERROR_SIZE))
    private var headers: UnsafeMutablePointer<curl_slist>?
    private let maxResponseSize: Int
    /// The body of the current response, to which libcurl's write callback appends.
    private var response: [UInt8] = []

    /// Creates a client, which connects on first use.
    /// - Parameters:
    ///   - seconds: the timeout of a call.
    ///   - maxResponseSize: the maximum response size in bytes. A larger response is an error.
    ///   - user: the user name for HTTP authentication; `nil` for no authentication.
    ///   - headers: sent with each call, such as `Content-Type: application/json`.
    ///   - files: the files for TLS connections.
    ///   - isDirect: whether to bypass the environment's proxy (`HTTPS_PROXY`), as for our own servers.
    package init(
        seconds: Int, maxResponseSize: Int, user: String? = nil, password: String? = nil, headers: [String] = [],
        files: TLSFiles, isDirect: Bool = true
    ) throws(Failure) {
        guard let opened = curl_easy_init() else { throw Failure(description: "libcurl can't be set up") }
        handle = opened
        self.maxResponseSize = maxResponseSize
        errorBuffer.initialize(repeating: 0, count: Int(CURL_ERROR_SIZE))
        for header in headers { self.headers = curl_slist_append(self.headers, header) }
        try expect(caramelo_curl_set_error_buffer(handle, errorBuffer))
        try expect(caramelo_curl_set_list(handle, CURLOPT_HTTPHEADER, self.headers))
        try installWriteCallback()
        for (option, value) in [(CURLOPT_NOSIGNAL, 1), (CURLOPT_CONNECTTIMEOUT, 5), (CURLOPT_TIMEOUT, seconds)] {
            try expect(caramelo_curl_set_number(handle, option, value))
        }
        let texts = [
            (CURLOPT_PROXY, isDirect ? "" : nil), (CURLOPT_USERNAME, user), (CURLOPT_PASSWORD, password),
            (CURLOPT_CAINFO, files.authorities), (CURLOPT_SSLCERT, files.certificate), (CURLOPT_SSLKEY, files.key),
        ]
        for case (let option, let value?) in texts { try expect(caramelo_curl_set_text(handle, option, value)) }
    }

    deinit {
        curl_easy_cleanup(handle)
        curl_slist_free_all(headers)
        errorBuffer.deallocate()
    }

    /// Sends a request and waits for the response.
    /// - Parameters:
    ///   - body: the body of a POST request; `nil` for a GET request.
    ///   - method: an HTTP method to use instead of GET or POST.
    /// - Returns: the response's status and body. An error status does not throw.
    package func ask(
        _ url: String, posting body: String? = nil, method: String? = nil
    ) throws(Failure) -> (status: Int, body: [UInt8]) {
        response = []
        errorBuffer[0] = 0
        caramelo_curl_block_sigpipe()
        try expect(caramelo_curl_set_text(handle, CURLOPT_URL, url))
        // The handle would otherwise send the body of the previous call again.
        try expect(caramelo_curl_set_number(handle, CURLOPT_HTTPGET, 1))
        if let body { try expect(caramelo_curl_set_text(handle, CURLOPT_COPYPOSTFIELDS, body)) }
        try expect(caramelo_curl_set_text(handle, CURLOPT_CUSTOMREQUEST, method))
        let code = curl_easy_perform(handle)
        guard code == CURLE_OK else {
            let text = String(cString: errorBuffer)
            let reason = text.isEmpty ? String(cString: curl_easy_strerror(code)) : text
            throw Failure(description: reason + (code == CURLE_PEER_FAILED_VERIFICATION ? " (TLS_CA_FILE)" : ""))
        }
        return (caramelo_curl_status(handle), response)
    }

    private func installWriteCallback() throws(Failure) {
        let code = caramelo_curl_set_writer(
            handle,
            { bytes, size, count, context in
                guard let bytes, let context else { return 0 }
                let client = Unmanaged<HTTPClient>.fromOpaque(context).takeUnretainedValue()
                guard client.response.count + size * count <= client.maxResponseSize else { return 0 }
                client.response += UnsafeRawBufferPointer(start: bytes, count: size * count)
                return size * count
            }, Unmanaged.passUnretained(self).toOpaque())
        try expect(code)
    }

    private func expect(_ code: CURLcode) throws(Failure) {
        guard code == CURLE_OK else {
            throw Failure(description: "can't set a libcurl option: \(String(cString: curl_easy_strerror(code)))")
        }
    }
}
