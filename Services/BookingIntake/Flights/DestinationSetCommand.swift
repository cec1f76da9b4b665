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
            """
            SELECT \(AmountColumns.names), time_zone, revision FROM destinations WHERE destination = \(name) FOR UPDATE
            """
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
            INSERT INTO destinations AS d (destination, \(AmountColumns.names), time_zone, revision)
            VALUES (\(name), \(AmountColumns.values(of: after)), \(after.timeZone), \(message.revision))
            ON CONFLICT (destination) DO UPDATE SET
                \(AmountColumns.updates), time_zone = excluded.time_zone,
                revision = coalesce(excluded.revision, d.revision)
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
        for amount in FlightAmount.all { terms[amount] = self[keyPath: amount.inDestinationSet] ?? stored?[amount] }
        let zone = timeZone.flatMap(LocalClock.named)?.name
        terms.timeZone = zone ?? stored?.timeZone
        var problems = FlightAmount.all.filter { terms[$0] == nil }.map {
            Problem(field: $0.name, problem: "is missing, and the destination is not registered yet", code: .missing)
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
        for amount in FlightAmount.all { self[amount] = try row.int(amount.column) }
        timeZone = try row.optionalString("time_zone")
    }
}
