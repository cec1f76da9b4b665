import CarameloCLibPQ
import Glibc

/// The server's result for one statement.
///
/// @unchecked because a result does not change any more, and may be read from any thread.
@safe final class PostgresResult: @unchecked Sendable {
    private let result: OpaquePointer
    let rowCount: Int
    let columnCount: Int
    /// Empty if there are no rows.
    let positions: ColumnPositions

    /// Owns `result` from now on.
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

    /// The name of an existing column.
    func name(ofColumn column: Int) -> String {
        unsafe PQfname(result, Int32(column)).map { unsafe String(cString: $0) } ?? ""
    }

    /// The value at an existing row and column; nil for null.
    func text(row: Int, column: Int) -> String? { unsafe value(row, column).map { unsafe String(cString: $0) } }

    /// The same as an integer, which is read in place; `.some(nil)` if the value is not an integer.
    func integer(row: Int, column: Int) -> Int?? {
        guard let start = unsafe value(row, column) else { return nil }
        var end = 0
        var number = 0
        // Up to 18 digits cannot overflow.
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

    /// The error with which the server refused the statement, `nil` if it didn't.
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
        // By our own statement_timeout, or by an operator's pg_cancel_backend: either way it is tried again.
        let isTimeout = state == "57014"
        return PostgresError(isTimeout ? .timedOut : .server(sqlState: state), message ?? "no message")
    }

    private func field(_ code: Int32) -> String? {
        unsafe PQresultErrorField(result, code).map { unsafe String(cString: $0) }
    }
}

/// The first line of a message of libpq, which says what happened.
func firstLine(_ text: String) -> String {
    text.split(separator: "\n").first.map(String.init) ?? "no message"
}
