import CarameloChecking
import CarameloContract
import CarameloModel

/// Checks a run, given its history and observations. The checker does not query the system, so tests can give it
/// synthetic histories.
package struct Checker {
    package private(set) var findings: [Verdict.Finding] = []
    package private(set) var counts = Verdict.Counts()
    private(set) var oracle: Oracle

    /// The events that the probe listens to. The others are internal to the services.
    static let events: Set = [
        "booking.confirmed", "booking.rejected", "booking.cancelled", "candy.accounted", "loyalty.awarded",
        "customer.registered", "booking.changed",
    ]

    /// - Parameters:
    ///   - seen: the published events.
    ///   - observed: the final state of the system.
    ///   - oracle: the state before the run.
    ///   - deleted: the queues that were deleted with their messages.
    ///   - misdelivered: the errors in the outcomes that the publishers received.
    init(
        _ history: History, _ seen: SeenEvents, _ observed: Observations, after oracle: Oracle = Oracle(),
        deleted: Set<String> = [], misdelivered: [Difference] = []
    ) {
        self.oracle = oracle
        for step in history.setup { check(Phase(begins: history.begins, ends: history.ends, step.map(\.issued))) }
        check(Self.phase(of: history, seen, observed))
        // A rebuild of the statistics restores lost candies, but does not publish their events again.
        let mayBeMissing: Set =
            deleted.contains { $0.hasPrefix("candy-accounting.confirmed") } ? ["candy.accounted"] : []
        record(EventComparison(self.oracle, seen, events: Self.events, mayBeMissing: mayBeMissing).differences)
        let undelivered = history.undeliveredRefusals(among: observed.deadLetters)
        record(StateComparison(self.oracle, observed, undelivered: undelivered).differences)
        record(CorrectionChecker.differences(history, seen, observed))
        record(misdelivered)
        count(history, observed)
        counts.announcedAgain = seen.repeated
    }

    /// Converts the whole load into one phase. The outcomes come from the stored bookings, and the events are compared
    /// with them separately.
    private static func phase(of history: History, _ seen: SeenEvents, _ observed: Observations) -> Phase {
        var phase = Phase(
            begins: history.begins, ends: history.ends, history.load.map(\.issued),
            outcomes: observed.bookings.mapValues(\.outcomes))
        phase.chains = history.chains
        phase.checkouts = history.checkouts
        let corrected = history.load.filter { $0.planned.kind == .change }.flatMap(\.planned.command.requestIDs)
        phase.trips = history.trips
        phase.tariffSales = history.tariffSales
        let changed = Set(corrected + history.chains.map(\.chain.subject) + history.trips.flatMap(\.requestIDs))
        phase.traces = observed.traces(of: changed.union(movable(in: history, observed)), seen)
        // After a change, only the confirmation event still has the original name and e-mail address.
        for id in changed {
            guard let published = seen.outcomes[id]?.decided, published.status == .confirmed else { continue }
            for field in ["passenger_name", "email"] {
                phase.outcomes[id]?.decided?.echo[field] = published.echo[field]
            }
        }
        return phase
    }

    /// The bookings that are on an alternative to a cancelled flight, and so may have been moved there.
    private static func movable(in history: History, _ observed: Observations) -> [String] {
        var alternatives: Set<String?> = []
        for case .end(_, let others, _) in history.load.map(\.planned.command) { alternatives.formUnion(others) }
        return observed.bookings.filter { alternatives.contains($0.value.flight) }.map(\.key)
    }

    private mutating func check(_ phase: Phase) { record(oracle.check(phase)) }

    private mutating func record(_ differences: [Difference]) {
        findings += differences.map {
            Verdict.Finding(kind: $0.kind.rawValue, subject: $0.subject, problem: $0.problem)
        }
    }

    private mutating func count(_ history: History, _ observed: Observations) {
        let all = history.all
        for entry in all { counts.commands[entry.planned.kind.rawValue, default: 0] += 1 }
        counts.confirmed = all.count(where: \.isAcknowledged)
        counts.unknown = all.count - counts.confirmed
        for entry in all where !entry.isAcknowledged && entry.planned.wantsReply {
            counts.unanswered[entry.planned.kind.rawValue, default: 0] += 1
        }
        counts.recovered = recovered(all, observed)
        for chain in history.chains { count(chain) }
        if !history.checkouts.isEmpty { count(history.checkouts) }
        if !history.trips.isEmpty { count(history.trips) }
        if let sales = history.tariffSales { count(sales) }
        counts.ledgerRows = observed.ledgers.values.map(\.entries.count).max()
        for booking in oracle.bookings.values {
            counts.outcomes[booking.outcome.reason ?? booking.outcome.status.rawValue, default: 0] += 1
        }
        counts.deadLettersExpected = oracle.deadLetters.count
        counts.deadLetters = observed.deadLetters.count
        let kinds = findings.reduce(into: [String: Int]()) { $0[$1.kind, default: 0] += 1 }
        counts.lost = kinds["lost"] ?? 0
        counts.duplicated = kinds["duplicated"] ?? 0
        counts.unexpected = kinds["unexpected"] ?? 0
        counts.bystanders = kinds["bystander"] ?? 0
        counts.misordered = kinds["misordered"] ?? 0
    }

    private mutating func count(_ sent: SentChain) {
        for link in sent.chain.links { counts.commands[PlannedCommand.Kind(link).rawValue, default: 0] += 1 }
        counts.confirmed += sent.confirmed
        counts.unknown += sent.chain.links.count - sent.confirmed
        counts.chains += 1
        if sent.resentFrom != nil { counts.chainsResent += 1 }
    }

    private mutating func count(_ checkouts: [Checkout]) {
        let holds = checkouts.compactMap(\.hold)
        let copies = holds.count + holds.flatMap(\.repliesToDuplicates).count
        let releases = holds.count { $0.release != nil }
        counts.commands[RoutingKey.seatsHold] = copies
        counts.commands[RoutingKey.seatsRelease] = releases
        counts.confirmed += copies + releases
        counts.checkouts = CheckoutCounts(checkouts, findings)
    }

    private mutating func count(_ trips: [Trip]) {
        for command in trips.flatMap(\.commands) {
            counts.commands[command.routingKey, default: 0] += 1
            counts.confirmed += 1
        }
        counts.trips = TripCounts(trips, findings)
    }

    private mutating func count(_ sales: TariffSales) {
        let keys = sales.steps.map { step in
            switch step.action {
            case .hold: RoutingKey.seatsHold
            case .book(let requests): requests.count == 1 ? RoutingKey.bookingRequest : RoutingKey.bookingGroup
            case .release: RoutingKey.seatsRelease
            }
        }
        for key in keys + sales.replies.map({ _ in RoutingKey.tariffSet }) {
            counts.commands[key, default: 0] += 1
            counts.confirmed += 1
        }
        counts.tariff = TariffCounts(sales, oracle, findings)
    }

    /// Counts the unconfirmed commands that took effect, unless a confirmed command can have had the same effect.
    private func recovered(_ all: [History.Entry], _ observed: Observations) -> Int {
        let acknowledged = Set(all.filter(\.isAcknowledged).compactMap { Effect($0.planned.command) })
        let deadLetters = Set(observed.deadLetters.map(\.body))
        let effects = Set(all.filter { !$0.isAcknowledged }.compactMap { Effect($0.planned.command) }).subtracting(
            acknowledged)
        return effects.count { effect in
            switch effect {
            case .stored(let id): observed.bookings[id] != nil
            case .cancelled(let id): observed.bookings[id]?.outcome?.status == .cancelled
            case .deadLetter(let body): deadLetters.contains(body)
            }
        }
    }
}

/// The effect by which a command can be recognised.
private enum Effect: Hashable {
    case stored(String)
    case cancelled(String)
    case deadLetter([UInt8])

    init?(_ command: Command) {
        switch command {
        case .request(let request): self = .stored(request.id)
        case .record(let record): self = .stored(record.request.id)
        case .group(let group): self = .stored(group.requests[0].id)
        case .cancelGroup(let group): self = .cancelled(group.requests[0].id)
        case .cancel(let id): self = .cancelled(id)
        case .unreadable(let body): self = .deadLetter(body)
        case .set, .schedule, .change, .comment, .end, .trip: return nil
        }
    }
}
