/// The rows that a statement returned.
package struct PostgresRows: RandomAccessCollection, Sendable {
    private let result: PostgresResult
    /// The number of rows that the statement returned, inserted, updated or deleted.
    package let affected: Int

    init(_ result: PostgresResult) {
        self.result = result
        affected = result.affected
    }

    package var startIndex: Int { 0 }
    package var endIndex: Int { result.rowCount }
    package subscript(position: Int) -> PostgresRow {
        precondition(indices.contains(position), "no row \(position)")
        return PostgresRow(result: result, index: position)
    }
}

/// One row. Its columns are read by name, or by position from 0.
///
/// Every accessor throws `.unexpectedResult` if the column is missing or ambiguous, or if the value has another type.
/// Accessors with a non-optional result also throw that error for null.
package struct PostgresRow: Sendable {
    fileprivate let result: PostgresResult
    fileprivate let index: Int

    package func string(_ name: StaticString) throws(PostgresError) -> String { try string(position(of: name)) }
    package func optionalString(_ name: StaticString) throws(PostgresError) -> String? {
        try optionalString(position(of: name))
    }
    package func int(_ name: StaticString) throws(PostgresError) -> Int { try int(position(of: name)) }
    package func optionalInt(_ name: StaticString) throws(PostgresError) -> Int? { try optionalInt(position(of: name)) }
    package func bool(_ name: StaticString) throws(PostgresError) -> Bool { try bool(position(of: name)) }
    package func optionalBool(_ name: StaticString) throws(PostgresError) -> Bool? {
        try optionalBool(position(of: name))
    }

    package func string(_ position: Int) throws(PostgresError) -> String {
        try nonNull(try optionalString(position), position)
    }
    package func optionalString(_ position: Int) throws(PostgresError) -> String? {
        result.text(row: index, column: try checked(position))
    }

    package func int(_ position: Int) throws(PostgresError) -> Int { try nonNull(try optionalInt(position), position) }
    package func optionalInt(_ position: Int) throws(PostgresError) -> Int? {
        guard let value = result.integer(row: index, column: try checked(position)) else { return nil }
        guard let value else { throw mismatch(position, "an integer") }
        return value
    }

    package func bool(_ position: Int) throws(PostgresError) -> Bool {
        try nonNull(try optionalBool(position), position)
    }
    package func optionalBool(_ position: Int) throws(PostgresError) -> Bool? {
        switch try optionalString(position) {
        case nil: return nil
        case "t": return true
        case "f": return false
        default: throw mismatch(position, "a boolean")
        }
    }

    private func checked(_ position: Int) throws(PostgresError) -> Int {
        guard 0..<result.columnCount ~= position else {
            throw PostgresError(.unexpectedResult, "no column \(position)")
        }
        return position
    }

    private func position(of name: StaticString) throws(PostgresError) -> Int {
        guard let position = result.positions[name] else {
            throw PostgresError(.unexpectedResult, "no column \(name)")
        }
        if position == ColumnPositions.ambiguous {
            throw PostgresError(.unexpectedResult, "several columns are named \(name)")
        }
        return position
    }

    private func nonNull<Value>(_ value: Value?, _ position: Int) throws(PostgresError) -> Value {
        guard let value else { throw mismatch(position, "not null") }
        return value
    }

    private func mismatch(_ position: Int, _ expected: String) -> PostgresError {
        PostgresError(.unexpectedResult, "column \(result.name(ofColumn: position)) should be \(expected)")
    }
}
