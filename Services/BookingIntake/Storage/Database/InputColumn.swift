import CarameloPostgres

/// One column of a batch of rows that a statement gets. An array of them generates the lists of names, types and
/// parameters, so that these can't get out of step.
struct InputColumn: Sendable {
    let name: StaticString
    fileprivate let type: StaticString
    fileprivate let values: PostgresParameter

    /// - Parameter values: an array with one value for each row.
    init(_ name: StaticString, _ type: StaticString, _ values: PostgresParameter) {
        self.name = name
        self.type = type
        self.values = values
    }
}

extension [InputColumn] {
    /// `a, b`
    var names: PostgresStatement { list { "\(sql: $0.name)" } }

    /// `r.a, r.b`
    var qualifiedNames: PostgresStatement { list { "r.\(sql: $0.name)" } }

    /// All rows, as a table named `r`.
    var allRows: PostgresStatement {
        let arrays = list { "\(PostgresBinding($0.values))::\(sql: $0.type)[]" }
        return "unnest(\(arrays)) AS r(\(names))"
    }

    /// The first row, as a table named `r`; nulls if there is none. PostgreSQL is faster without `unnest`.
    var firstRow: PostgresStatement {
        let values = list { "\(PostgresBinding($0.values.only))::\(sql: $0.type) AS \(sql: $0.name)" }
        return "(SELECT \(values)) AS r"
    }

}

extension Array {
    /// The SQL for each element, separated by commas.
    func list(_ sql: (Element) -> PostgresStatement) -> PostgresStatement { PostgresStatement(list: map(sql)) }
}
