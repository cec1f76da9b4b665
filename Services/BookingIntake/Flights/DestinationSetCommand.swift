import CarameloContract
import CarameloPostgres
import CarameloRuntime
import CarameloTime

/// `destination.set`: registers a destination, or changes the values that the command contains.
struct DestinationSetCommand: OrderedCommand {
    static let route = RouteTable.routes.destinationSet
    let received: Received<DestinationSet>

    private var subject: Subject { .destination(message.destination) }

    var accessSet: AccessSet { AccessSet(writes: [subject], seats: .untouched) }

    var edits: [Edit] {
        [wholeEdit(of: subject.key, fields: message.givenFields.filter { $0 != "destination" && $0 != "revision" })]
    }

    var awaitedOffers: AwaitedOffers? { .all }

    func execute(in work: inout UnitOfWork, on connection: isolated PostgresConnection) throws(PostgresError)
        -> Execution
    {
        if let reply = work.editLog[subject.key].replyToCopy { return .reply(reply) }
        let name = message.destination
        let stored = try connection.run(
            "SELECT base_fare, tax, pet_tax, time_zone, revision FROM destinations WHERE destination = \(name) FOR UPDATE"
        ).first
        let before = try stored.map(SaleTerms.init(destination:))
        let after: SaleTerms
        do { after = try message.terms(after: before) } catch { return .reply(error) }
        let revision = try stored?.optionalInt("revision")
        if let reply = CommandReply(revision: message.revision, stored: revision, changesValues: after != before) {
            return .reply(reply)
        }
        try connection.run(
            """
            INSERT INTO destinations AS d (destination, base_fare, tax, pet_tax, time_zone, revision)
            VALUES (\(name), \(after.baseFare), \(after.tax), \(after.petTax), \(after.timeZone), \(message.revision))
            ON CONFLICT (destination) DO UPDATE SET
                base_fare = excluded.base_fare, tax = excluded.tax, pet_tax = excluded.pet_tax,
                time_zone = excluded.time_zone, revision = coalesce(excluded.revision, d.revision)
            """)
        AuditLog.add(.destination(name), from: before, to: after, by: received.author, on: connection)
        return .reply(.done)
    }
}

extension DestinationSet {
    /// Returns the values that the destination has after this command.
    /// - Parameter stored: nil for a new destination.
    fileprivate func terms(after stored: SaleTerms?) throws(CommandReply) -> SaleTerms {
        var terms = SaleTerms()
        terms.baseFare = baseFare ?? stored?.baseFare
        terms.tax = tax ?? stored?.tax
        terms.petTax = petTax ?? stored?.petTax
        let zone = timeZone.flatMap(LocalClock.named)?.name
        terms.timeZone = zone ?? stored?.timeZone
        let amounts: KeyValuePairs = ["base_fare": terms.baseFare, "tax": terms.tax, "pet_tax": terms.petTax]
        var problems = amounts.filter { $0.value == nil }.map {
            Problem(field: $0.key, problem: "is missing, and the destination is not registered yet", code: .missing)
        }
        if timeZone != nil, zone == nil {
            let problem = "must be an IANA time zone such as America/Bogota"
            problems.append(Problem(field: "time_zone", problem: problem, code: .notAllowed))
        }
        guard problems.isEmpty else { throw .invalid(problems) }
        return terms
    }
}

extension SaleTerms {
    fileprivate init(destination row: PostgresRow) throws(PostgresError) {
        self.init()
        let fare = try FareAmounts(row)
        (baseFare, tax, petTax) = (fare.baseFare, fare.tax, fare.petTax)
        timeZone = try row.optionalString("time_zone")
    }
}
