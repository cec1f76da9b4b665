import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// `tariff.set`: stores the next revision of the tariff, and outdates all offers.
struct TariffSetCommand: OrderedCommand {
    static let route = RouteTable.routes.tariffSet
    let received: Received<TariffSet>

    var accessSet: AccessSet {
        let places = Set(message.rules.flatMap { [$0.origin, $0.destination] }.compactMap(\.self))
        return AccessSet(writes: [.tariff], reads: places.map(Subject.destination), seats: .untouched)
    }

    var edits: [Edit] { [wholeEdit(of: Subject.tariff.key, fields: ["rules"])] }

    var awaitedOffers: AwaitedOffers? { .all }

    func execute(in work: inout UnitOfWork, on connection: isolated PostgresConnection) throws(PostgresError)
        -> Execution
    {
        let identity = edits[0].identity
        if var reply = work.editLog[Subject.tariff.key].replyToCopy {
            reply.revision = try TariffRows.revision(storedBy: identity, on: connection)
            return .reply(reply)
        }
        let problems = try message.unknownPlaces(on: connection)
        guard problems.isEmpty else { return .reply(.invalid(problems)) }
        OfferRows.lock(isExclusive: true, on: connection)
        let current = try TariffRows.read(on: connection)().stored.tariff.revision
        if let replaces = message.replaces, replaces != current {
            return .reply(.tariffChanged(from: replaces, to: current))
        }
        let tariff = message.tariff(revision: current + 1)
        TariffRows.insert(tariff, by: received.author, command: identity, timeZone: work.sale.timeZone, on: connection)
        if tariff.rules.isEmpty { OfferRows.deleteAll(on: connection) } else { OfferRows.outdateAll(on: connection) }
        var reply = CommandReply.done
        reply.revision = tariff.revision
        return .reply(reply)
    }
}

extension CommandReply {
    static func tariffChanged(from edited: Int, to current: Int) -> CommandReply {
        .failed(.tariffChanged, "the tariff has revision \(current), not \(edited)")
    }
}

extension TariffSet {
    /// The problems of the names that are neither a destination nor a flight's origin.
    func unknownPlaces(on connection: isolated PostgresConnection) throws(PostgresError) -> [Problem] {
        let rows = try connection.run(
            "SELECT destination AS name FROM destinations UNION ALL (\(PlaceNames.all(in: "origin")))")
        let known = Set(
            try rows.map { row throws(PostgresError) in Text.withoutCaseAndAccents(try row.string("name")) })
        return rules.enumerated().flatMap { index, rule in
            let places: KeyValuePairs = ["origin": rule.origin, "destination": rule.destination]
            return places.filter { $0.value.map { !known.contains(Text.withoutCaseAndAccents($0)) } ?? false }.map {
                let problem = "is neither a destination nor a flight's origin"
                return Problem(field: "rules[\(index)].\($0.key)", problem: problem, code: .notAllowed)
            }
        }
    }
}
