import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// `destination.set`: registers or changes a destination, unless the stored revision is as new or newer.
struct DestinationSetCommand: OrderedCommand {
    static let route = RouteTable.routes.destinationSet
    let received: Received<DestinationSet>

    var footprint: Footprint { Footprint(changes: [.destination(message.destination)], seats: .untouched) }

    func execute(in work: inout UnitOfWork, on connection: isolated PostgresConnection) throws(PostgresError)
        -> Execution
    {
        let name = message.destination
        let stored = try connection.run(
            "SELECT base_fare, tax, pet_tax, revision FROM destinations WHERE destination = \(name) FOR UPDATE")
        let before = try stored.first.map { row throws(PostgresError) in
            SaleTerms(baseFare: try row.int("base_fare"), tax: try row.int("tax"), petTax: try row.int("pet_tax"))
        }
        let written = try connection.run(
            """
            INSERT INTO destinations AS d (destination, base_fare, tax, pet_tax, revision)
            VALUES (\(name), \(message.baseFare), \(message.tax), \(message.petTax), \(message.revision))
            ON CONFLICT (destination) DO UPDATE SET
                base_fare = excluded.base_fare, tax = excluded.tax, pet_tax = excluded.pet_tax,
                revision = coalesce(excluded.revision, d.revision)
            WHERE excluded.revision IS NULL OR d.revision IS NULL OR excluded.revision > d.revision
            """)
        let after = SaleTerms(baseFare: message.baseFare, tax: message.tax, petTax: message.petTax)
        guard written.affected > 0 else {
            let revision = try stored.first?.optionalInt("revision")
            return superseded(isConflict: message.revision == revision && after != before)
        }
        try connection.audit(.destination(name), from: before, to: after, by: received.author)
        return .reply(done)
    }
}

extension SaleTerms {
    fileprivate init(baseFare: Int, tax: Int, petTax: Int) {
        self.init()
        self.baseFare = baseFare
        self.tax = tax
        self.petTax = petTax
    }
}
