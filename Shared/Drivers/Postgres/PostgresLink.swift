import CarameloCLibPQ
import Glibc

/// Wraps one open libpq connection, and adds timeouts to its calls. A link is discarded when its connection fails.
///
/// The class is not `Sendable`, which confines it to its actor's thread.
@safe final class PostgresLink {
    private let connection: OpaquePointer
    /// True after a timeout or a network failure. The last statement's result is unknown, and nothing more is sent.
    private(set) var isBroken = false
    /// The names of the statements that the server has prepared.
    private var preparedNames: Set<String> = []

    /// Takes ownership of `connection`.
    init(_ connection: OpaquePointer) {
        unsafe self.connection = connection
    }

    deinit { unsafe PQfinish(connection) }

    /// The backend's process id, as reported at login by the server or by a pooler.
    var backendPID: Int32 { unsafe PQbackendPID(connection) }

    /// The host and port, for error messages.
    var address: String { unsafe "\(String(cString: PQhost(connection))):\(String(cString: PQport(connection)))" }

    /// The host, port and database name, in the form of ``PostgresConnection/address(inURL:)``.
    var databaseAddress: String {
        let values = unsafe ["host": PQhost(connection), "port": PQport(connection), "dbname": PQdb(connection)]
        return PostgresURL.address(
            options: unsafe values.compactMapValues { unsafe $0.map { unsafe String(cString: $0) } })
    }

    /// Whether the server has closed the idle connection. Any readable data is treated as a close, because other
    /// unsolicited messages are rare, and reconnecting does no harm.
    var isClosed: Bool {
        if isBroken { return true }
        var descriptor = unsafe pollfd(fd: PQsocket(connection), events: Int16(POLLIN), revents: 0)
        return unsafe poll(&descriptor, 1, 0) > 0
    }

    /// Runs one or several statements without parameters.
    func run(script: String, within limit: Duration) throws(PostgresError) -> PostgresResult {
        try result(of: unsafe PQsendQuery(connection, script), within: limit)
    }

    /// A statement with its parameters.
    struct Call {
        let sql: String
        /// The name under which the statement is prepared; `nil` if the server parses it for this call only.
        let name: String?
        let parameters: CStrings
    }

    /// Executes statements in one round trip, which also prepares those that are new. After a failure, the server skips
    /// the remaining statements. Outside of a transaction, the statements share one implicit transaction.
    /// - Returns: a result for each statement.
    func execute(_ calls: [Call], within limit: Duration) throws(PostgresError) -> [PostgresResult] {
        if calls.count == 1, calls[0].name.map(preparedNames.contains) ?? true {
            return [try result(of: send(calls[0]), within: limit)]
        }
        guard unsafe PQenterPipelineMode(connection) == 1 else { throw markBroken() }
        // For each request, the name that it prepares; `nil` for an execution.
        var requests: [String?] = []
        for call in calls {
            if let name = call.name, !preparedNames.contains(name), !requests.contains(name) {
                guard unsafe PQsendPrepare(connection, name, call.sql, 0, nil) == 1 else { throw markBroken() }
                requests.append(name)
            }
            guard send(call) == 1 else { throw markBroken() }
            requests.append(nil)
        }
        guard unsafe PQpipelineSync(connection) == 1 else { throw markBroken() }
        let deadline = ContinuousClock.now + limit
        var results: [PostgresResult] = []
        while results.last?.status != PGRES_PIPELINE_SYNC {
            let next = try readResults(until: deadline)
            results += next
            if isBroken || next.isEmpty { throw results.firstError ?? markBroken() }
        }
        guard unsafe PQexitPipelineMode(connection) == 1 else { throw markBroken() }
        for case (let name?, let result) in zip(requests, results) where result.status == PGRES_COMMAND_OK {
            preparedNames.insert(name)
        }
        if let failure = results.firstError { throw failure }
        return zip(requests, results).compactMap { $0 == nil ? $1 : nil }
    }

    private func send(_ call: Call) -> Int32 {
        let count = Int32(call.parameters.count)
        return unsafe call.parameters.withPointers { values in
            guard let name = call.name else {
                return unsafe PQsendQueryParams(connection, call.sql, count, nil, values, nil, nil, 0)
            }
            return unsafe PQsendQueryPrepared(connection, name, count, values, nil, nil, 0)
        }
    }

    /// Reads the whole response to a request. Returns the last result, or throws the first error.
    /// - Parameter isQueued: the return value of the `PQsend…` call, which is 1 on success.
    private func result(of isQueued: Int32, within limit: Duration) throws(PostgresError) -> PostgresResult {
        guard isQueued == 1 else { throw markBroken() }
        let results = try readResults(until: .now + limit)
        if let failure = results.firstError { throw failure }
        guard let last = results.last else { throw markBroken() }
        return last
    }

    /// Sends what libpq has queued, and reads the results of the next request.
    private func readResults(until deadline: ContinuousClock.Instant) throws(PostgresError) -> [PostgresResult] {
        var isFlushed = false
        var results: [PostgresResult] = []
        while !isBroken {
            if !isFlushed {
                let unsent = unsafe PQflush(connection)
                if unsent < 0 { throw markBroken() }
                isFlushed = unsent == 0
            }
            if isFlushed, unsafe PQisBusy(connection) == 0 {
                guard let next = unsafe PQgetResult(connection) else { break }
                results.append(unsafe PostgresResult(next))
                // COPY is not supported, and the connection would never leave the COPY state.
                if results.last?.error?.code == .unexpectedResult { isBroken = true }
            } else {
                try wait(forWriting: !isFlushed, until: deadline)
            }
        }
        if unsafe PQstatus(connection) != CONNECTION_OK { isBroken = true }
        return results
    }

    /// Waits for the socket, then reads what arrived.
    private func wait(forWriting: Bool, until deadline: ContinuousClock.Instant) throws(PostgresError) {
        let remaining = ContinuousClock.now.duration(to: deadline)
        // Rounded up, so that the last wait does not end before the deadline.
        let milliseconds =
            remaining.components.seconds * 1000 + remaining.components.attoseconds / 1_000_000_000_000_000 + 1
        guard remaining > .zero else {
            isBroken = true
            throw PostgresError(.timedOut, "no answer from the server")
        }
        let events = forWriting ? POLLIN | POLLOUT : POLLIN
        var descriptor = unsafe pollfd(fd: PQsocket(connection), events: Int16(events), revents: 0)
        _ = unsafe poll(&descriptor, 1, Int32(clamping: milliseconds))
        let isReadable = descriptor.revents & ~Int16(POLLOUT) != 0
        if isReadable, unsafe PQconsumeInput(connection) == 0 { throw markBroken() }
    }

    private func markBroken() -> PostgresError {
        isBroken = true
        return unsafe PostgresError(.connectionLost, firstLine(String(cString: PQerrorMessage(connection))))
    }
}

extension [PostgresResult] {
    fileprivate var firstError: PostgresError? { lazy.compactMap(\.error).first }
}
