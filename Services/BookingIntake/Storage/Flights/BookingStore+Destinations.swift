import CarameloContract
import CarameloPostgres
import CarameloRuntime

extension PostgresConnection {
    /// `destination.set`: registers or changes a destination, unless the stored revision is as new or newer.
    func set(_ received: Received<DestinationSet>) throws(PostgresError) -> Execution {
        let command = received.message
        let name = command.destination
        let stored = try run(
            "SELECT base_fare, tax, pet_tax, revision FROM destinations WHERE destination = \(name) FOR UPDATE")
        let before = try stored.first.map { row throws(PostgresError) in
            SaleTerms(baseFare: try row.int("base_fare"), tax: try row.int("tax"), petTax: try row.int("pet_tax"))
        }
        let written = try run(
            """
            INSERT INTO destinations AS d (destination, base_fare, tax, pet_tax, revision)
            VALUES (\(name), \(command.baseFare), \(command.tax), \(command.petTax), \(command.revision))
            ON CONFLICT (destination) DO UPDATE SET
                base_fare = excluded.base_fare, tax = excluded.tax, pet_tax = excluded.pet_tax,
                revision = coalesce(excluded.revision, d.revision)
            WHERE excluded.revision IS NULL OR d.revision IS NULL OR excluded.revision > d.revision
            """)
        let after = SaleTerms(baseFare: command.baseFare, tax: command.tax, petTax: command.petTax)
        guard written.affected > 0 else {
            let revision = try stored.first?.optionalInt("revision")
            return .superseded(received.delivery, isConflict: command.revision == revision && after != before)
        }
        try audit(.destination(name), from: before, to: after, by: received.author)
        return .reply(.done)
    }
}

extension BookingStore {
    /// A destination's fare and taxes; `nil` if it is not registered.
    func destination(_ name: String) async throws -> Destination? {
        try await destinations(where: "destination = \(name)").first
    }

    /// Destinations by name; all of them by default.
    func destinations(after name: String = "", limit: Int? = nil) async throws -> [Destination] {
        try await destinations(where: "destination > \(name) ORDER BY destination LIMIT \(limit)")
    }

    /// A page of destinations, by name.
    func destinationPage(after name: String) async throws -> DestinationList {
        let found = try await destinations(after: name, limit: Self.maxPageSize + 1)
        let page = Array(found.prefix(Page.count(of: found.prefix(Self.maxPageSize))))
        return DestinationList(destinations: page, next: page.count < found.count ? page.last?.destination : nil)
    }

    private func destinations(where condition: PostgresStatement) async throws -> [Destination] {
        try await run("SELECT destination, base_fare, tax, pet_tax FROM destinations WHERE \(condition)").map { row in
            Destination(
                destination: try row.string("destination"), baseFare: try row.int("base_fare"),
                tax: try row.int("tax"), petTax: try row.int("pet_tax"))
        }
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
