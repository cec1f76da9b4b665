/// A statement, or a part of one, together with its parameters. Write it as a string literal:
///
///     try connection.run("SELECT points FROM customers WHERE email = \(email)")
///
/// An interpolated value becomes a parameter: `$1`, `$2`, …. Only literals of the source code become SQL text, so a
/// user's text can't be injected. Parameters have no type, so add a cast where the server can't infer it:
/// `\(numbers)::bigint[]`.
///
/// An interpolated statement is inserted with its parameters. To use one parameter twice, see ``PostgresBinding``.
package struct PostgresStatement: Sendable, ExpressibleByStringInterpolation {
    private enum Part {
        case sql(StaticString)
        case constant(Int)
        case parameter(PostgresBinding)
    }

    private var parts: [Part] = []

    package init(stringLiteral sql: StaticString) { parts = [.sql(sql)] }

    package init(stringInterpolation: StringInterpolation) { self = stringInterpolation.statement }

    /// Joins fragments with commas.
    package init(list: [PostgresStatement]) {
        for (index, element) in list.enumerated() {
            if index > 0 { parts.append(.sql(", ")) }
            parts += element.parts
        }
    }

    /// The SQL text and its parameters, numbered in the order of their first use.
    func rendered() -> (sql: String, parameters: [PostgresParameter]) {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(2_048)
        var bindings: [PostgresBinding] = []
        for part in parts {
            switch part {
            case .sql(let sql):
                sql.withUTF8Buffer { unsafe bytes.append(contentsOf: $0) }
            case .constant(let number):
                // Parenthesize a negative number, because a preceding minus sign would form `--` and start a comment.
                bytes.append(contentsOf: (number < 0 ? "(\(number))" : String(number)).utf8)
            case .parameter(let binding):
                let index = bindings.firstIndex { $0 === binding } ?? bindings.count
                if index == bindings.count { bindings.append(binding) }
                bytes.append(UInt8(ascii: "$"))
                bytes.append(contentsOf: String(index + 1).utf8)
            }
        }
        return (String(decoding: bytes, as: UTF8.self), bindings.map(\.value))
    }

    /// Defines the values that can be interpolated into a statement.
    package struct StringInterpolation: StringInterpolationProtocol {
        fileprivate var statement = PostgresStatement(list: [])

        package init(literalCapacity: Int, interpolationCount: Int) {
            statement.parts.reserveCapacity(2 * interpolationCount + 1)
        }

        package mutating func appendLiteral(_ sql: StaticString) { statement.parts.append(.sql(sql)) }
        /// Inserts SQL text, such as a column name.
        package mutating func appendInterpolation(sql: StaticString) { appendLiteral(sql) }
        /// Inserts a number as a literal, which the planner can see. Each distinct value creates another prepared
        /// statement.
        package mutating func appendInterpolation(constant: Int) { statement.parts.append(.constant(constant)) }
        /// Inserts another statement with its parameters.
        package mutating func appendInterpolation(_ fragment: PostgresStatement) { statement.parts += fragment.parts }

        /// Inserts a parameter that may be used more than once.
        package mutating func appendInterpolation(_ binding: PostgresBinding) {
            statement.parts.append(.parameter(binding))
        }
        package mutating func appendInterpolation(_ value: String?) { bind(.text(value)) }
        package mutating func appendInterpolation(_ value: Int?) { bind(.int(value)) }
        package mutating func appendInterpolation(_ value: Bool?) { bind(.bool(value)) }
        /// Binds an array of strings as a single parameter.
        package mutating func appendInterpolation(_ values: [String?]) { bind(.texts(values)) }
        /// Binds an array of integers as a single parameter.
        package mutating func appendInterpolation(_ values: [Int?]) { bind(.ints(values)) }

        private mutating func bind(_ value: PostgresParameter) { appendInterpolation(PostgresBinding(value)) }
    }
}

/// A parameter that has the same number wherever a ``PostgresStatement`` uses it. Its value is sent once.
package final class PostgresBinding: Sendable {
    fileprivate let value: PostgresParameter

    package init(_ value: PostgresParameter) { self.value = value }
}

extension PostgresConnection {
    /// Runs one statement, as ``query(_:_:)`` does.
    @discardableResult
    package func run(_ statement: PostgresStatement) throws(PostgresError) -> PostgresRows {
        let (sql, parameters) = statement.rendered()
        return try query(sql, parameters)
    }
}
