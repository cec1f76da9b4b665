import Testing

@testable import CarameloPostgres

@Suite("Interpolated statements")
struct StatementTests {
    @Test("Values become parameters, never SQL text")
    func values() {
        let text = "'; DROP TABLE bookings; -- $1"
        let missing: Int? = nil
        let statement: PostgresStatement = "SELECT \(text), \(7), \(true), \(missing), \([text]), \([1, nil])"
        let (sql, parameters) = statement.rendered()
        #expect(sql == "SELECT $1, $2, $3, $4, $5, $6")
        #expect(parameters == [.text(text), .int(7), .bool(true), .int(nil), .texts([text]), .ints([1, nil])])
    }

    @Test("Fragments are numbered with the statement, and a binding keeps its number")
    func fragments() {
        let shared = PostgresBinding(.int(5))
        let fragment: PostgresStatement = "b = \(shared) OR c = \(5)"
        let statement: PostgresStatement = "a = \(1) AND (\(fragment)) AND d = \(shared) AND (\(fragment))"
        let (sql, parameters) = statement.rendered()
        #expect(sql == "a = $1 AND (b = $2 OR c = $3) AND d = $2 AND (b = $2 OR c = $3)")
        #expect(parameters == [1, 5, 5])
    }

    @Test("Constants, names and lists are part of the text")
    func text() {
        let list = PostgresStatement(list: ["é", "\(sql: "name")", "1-\(constant: -2)", "\(constant: 3)"])
        #expect(list.rendered().sql == "é, name, 1-(-2), 3")
        #expect(list.rendered().parameters.isEmpty)
    }

    @Test("Columns are read by name", .enabled(if: serverURL != nil, serverIsMissing))
    func names() async throws {
        let rows = try await connect().run(
            """
            SELECT n, \("x")::text AS word, n > 1 AS is_large, NULL AS nothing, 1 AS twice, 2 AS twice
            FROM unnest(\([1, 2])::int[]) AS n
            """)
        #expect(try rows.map { try $0.int("n") } == [1, 2])
        #expect(try rows.map { try $0.bool("is_large") } == [false, true])
        let row = rows[0]
        #expect(try row.string("word") == "x")
        #expect(try row.optionalString("nothing") == nil)
        #expect(try row.optionalInt("nothing") == nil)
        #expect(try row.optionalBool("nothing") == nil)
        for name: StaticString in ["missing", "twice", "nothing", "word"] {
            let error = try #require(throws: PostgresError.self) { try row.int(name) }
            #expect(error.code == .unexpectedResult && error.message.contains(name.description))
        }
    }
}
