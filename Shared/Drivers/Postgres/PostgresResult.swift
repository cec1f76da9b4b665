import CarameloCLibPQ
import Glibc

/// Wraps libpq's result of one statement.
///
/// The conformance to `Sendable` is unchecked. A libpq result is immutable, and may be read from any thread.
@safe final class PostgresResult: @unchecked Sendable {
    private let result: OpaquePointer
    let rowCount: Int
    let columnCount: Int
    /// The columns' positions by name; empty if the result has no rows.
    let positions: ColumnPositions

    /// Takes ownership of `result`.
    init(_ result: OpaquePointer) {
        unsafe self.result = result
        rowCount = unsafe Int(PQntuples(result))
        columnCount = unsafe Int(PQnfields(result))
        let names = unsafe (0..<(rowCount == 0 ? 0 : columnCount)).map { column in
            let name = unsafe PQfname(result, Int32(column))
            let count = unsafe name.map { unsafe strlen($0) } ?? 0
            return unsafe UnsafeRawBufferPointer(start: name, count: count).assumingMemoryBound(to: UInt8.self)
        }
        positions = unsafe ColumnPositions(names)
    }

    deinit { unsafe PQclear(result) }

    var status: ExecStatusType { unsafe PQresultStatus(result) }

    /// The number of affected rows, from the end of the command's tag.
    var affected: Int { unsafe Int(String(cString: PQcmdTuples(result))) ?? 0 }

    /// The name of a column, which must exist.
    func name(ofColumn column: Int) -> String {
        unsafe PQfname(result, Int32(column)).map { unsafe String(cString: $0) } ?? ""
    }

    /// The value at a row and column, which must exist; `nil` for null.
    func text(row: Int, column: Int) -> String? { unsafe value(row, column).map { unsafe String(cString: $0) } }

    /// Parses a value as an integer, usually without allocating a string.
    /// - Returns: `nil` for null, and `.some(nil)` if the value is not an integer.
    func integer(row: Int, column: Int) -> Int?? {
        guard let start = unsafe value(row, column) else { return nil }
        var end = 0
        var number = 0
        // The fast path handles up to 18 digits, which cannot overflow. `Int` parses longer and negative numbers.
        while end < 18, case let digit = unsafe Int(start[end]) - Int(UInt8(ascii: "0")), 0...9 ~= digit {
            number = number &* 10 &+ digit
            end += 1
        }
        return unsafe end > 0 && start[end] == 0 ? number : .some(Int(String(cString: start)))
    }

    private func value(_ row: Int, _ column: Int) -> UnsafeMutablePointer<CChar>? {
        guard let start = unsafe PQgetvalue(result, Int32(row), Int32(column)) else { return nil }
        // libpq returns an empty text for null.
        return unsafe start[0] == 0 && PQgetisnull(result, Int32(row), Int32(column)) != 0 ? nil : start
    }

    /// The statement's error; `nil` if the statement succeeded or was skipped.
    var error: PostgresError? {
        switch status {
        case PGRES_COMMAND_OK, PGRES_TUPLES_OK, PGRES_EMPTY_QUERY: return nil
        // An earlier result of the pipeline has the error.
        case PGRES_PIPELINE_SYNC, PGRES_PIPELINE_ABORTED: return nil
        case PGRES_FATAL_ERROR: break
        default: return PostgresError(.unexpectedResult, "an unsupported kind of statement, such as COPY")
        }
        let message = field(caramelo_pq_message)
        // Without a SQLSTATE the message is libpq's, not the server's.
        guard let state = field(caramelo_pq_sqlstate) else {
            let text = unsafe String(cString: PQresultErrorMessage(result))
            return PostgresError(.connectionLost, message ?? firstLine(text))
        }
        // 57014 means that `statement_timeout` or an operator's `pg_cancel_backend` has cancelled the statement. Both
        // count as a timeout, so that the work is retried.
        let isTimeout = state == "57014"
        return PostgresError(isTimeout ? .timedOut : .server(sqlState: state), message ?? "no message")
    }

    private func field(_ code: Int32) -> String? {
        unsafe PQresultErrorField(result, code).map { unsafe String(cString: $0) }
    }
}

/// The first line of a libpq message, which states the error without details and hints.
func firstLine(_ text: String) -> String {
    text.split(separator: "\n").first.map(String.init) ?? "no message"
}
