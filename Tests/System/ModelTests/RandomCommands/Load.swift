import CarameloChecking
import CarameloClient
import CarameloContract
import CarameloModel
import CarameloSupport
import Foundation

/// Runs the scenarios of a phase concurrently, and collects the results.
struct Load: Sendable {
    let client: BookingClient
    /// One client for each publisher.
    let publishers: [BookingClient]
    let sender: ChainSender
    let tripSender: TripSender
    let probe: Probe
    let translator: Translator

    /// A command with its reply and times.
    private struct Performed: Sendable {
        let issued: IssuedCommand
        let begins: Int
        let ends: Int
    }

    /// Runs the scenarios.
    /// - Parameter oracle: the state before the scenarios.
    /// - Returns: the phases in the order in which they must be checked: the commands that were in flight together,
    ///   each step of each dialogue, and the chains with the trips.
    func run(_ scenarios: [Scenario], after oracle: Oracle) async throws -> [Phase] {
        let earlierChains = sender.sent.count
        for chain in scenarios.compactMap(\.chain) { sender.send(chain) }
        let begins = Self.now
        async let trips = perform(scenarios.compactMap(\.trip))
        let results = try await withThrowingTaskGroup(of: (Bool, [Performed]).self) { group in
            for scenario in scenarios { group.addTask { (scenario.isDialogue, try await perform(scenario)) } }
            return try await group.reduce(into: [(Bool, [Performed])]()) { $0.append($1) }
        }
        let performed = results.flatMap(\.1)
        let ids = Set(performed.flatMap(\.issued.command.requestIDs))
        try await waitForEffects(performed)
        // Records have no outcome events, so they are queried.
        let records = try await Observer(client, translator).bookings(ids.filter(Self.isRecord))
        let outcomes = probe.outcomes(of: ids).merging(records.mapValues(\.outcomes)) { $1 }
        let together = results.filter { !$0.0 }.flatMap(\.1).map(\.issued)
        var phases = [Phase(begins: begins, ends: Self.now, together, outcomes: outcomes)]
        for (isDialogue, steps) in results where isDialogue {
            let all = Set(steps.flatMap(\.issued.command.requestIDs))
            var observed = Observations()
            observed.bookings = try await Observer(client, translator).bookings(all)
            phases += steps.map { step in
                if case .end = step.issued.command {
                    var phase = Phase(
                        begins: step.begins, ends: step.ends, [step.issued],
                        outcomes: outcomes.filter { all.contains($0.key) })
                    phase.traces = observed.traces(of: all, nil)
                    return phase
                }
                let id = step.issued.command.requestIDs.first
                var known = id.flatMap { outcomes[$0] } ?? Outcomes()
                // When these commands were sent, the cancellation that follows in the dialogue had not happened.
                if case .request = step.issued.command { known.cancelled = nil }
                if step.issued.reply == .refused("flight_departed") { known.cancelled = nil }
                let outcomes = id.map { [$0: known] } ?? [:]
                return Phase(begins: step.begins, ends: step.ends, [step.issued], outcomes: outcomes)
            }
        }
        return phases + [try await waitForChains(from: earlierChains, trips, begins: begins, after: oracle)]
    }

    private func perform(_ trips: [Trip]) async throws -> [Trip] {
        try await withThrowingTaskGroup(of: Trip.self) { group in
            for trip in trips { group.addTask { try await tripSender.perform(trip) } }
            return try await group.reduce(into: []) { $0.append($1) }
        }
    }

    /// Waits up to a minute until the chains and trips have their replies and the expected effects.
    /// - Parameter first: the number of chains of earlier phases.
    private func waitForChains(from first: Int, _ trips: [Trip], begins: Int, after oracle: Oracle) async throws
        -> Phase
    {
        try? await eventually("the effects of the chains", within: 60) {
            guard sender.isConfirmed, sender.sent[first...].allSatisfy(\.hasAllReplies) else { return false }
            var copy = oracle
            return copy.check(try await observeChains(from: first, trips, begins: begins)).isEmpty
        }
        return try await observeChains(from: first, trips, begins: begins)
    }

    private func observeChains(from first: Int, _ trips: [Trip], begins: Int) async throws -> Phase {
        let chains = Array(sender.sent[first...])
        let observer = Observer(client, translator)
        var observed = Observations()
        let ids = chains.requestIDs + trips.flatMap(\.requestIDs)
        observed.bookings = try await observer.bookings(ids)
        observed.add(comments: try await observer.comments(on: Generator.ofChains))
        observed.flights = try await observer.flights(chains.flights)
        observed.destinations = try await observer.destinations()
        var phase = Phase(begins: begins, ends: Self.now, outcomes: probe.outcomes(of: Set(ids)))
        phase.chains = chains
        phase.trips = trips
        phase.traces = observed.traces(of: chains.map(\.chain.subject) + ids, probe.seen)
        return phase
    }

    private static func isRecord(_ id: String) -> Bool { id.hasPrefix("h") }

    private static var now: Int { Int(Timestamp.now.milliseconds) }

    private func perform(_ scenario: Scenario) async throws -> [Performed] {
        if scenario.isDialogue {
            var performed: [Performed] = []
            for step in scenario.steps { performed += try await perform(step, inDialogue: true) }
            return performed
        }
        return try await withThrowingTaskGroup(of: [Performed].self) { group in
            for step in scenario.steps { group.addTask { try await perform(step, inDialogue: false) } }
            return try await group.reduce(into: []) { $0 += $1 }
        }
    }

    private func perform(_ step: Step, inDialogue: Bool) async throws -> [Performed] {
        if step.delay > 0 { try await Task.sleep(for: .milliseconds(step.delay)) }
        let begins = Self.now
        let client = publishers[step.commands.first?.requestIDs.first.map(Publishers.index) ?? 0]
        let messages = step.commands.map { ClientMessage(step.key ?? $0.routingKey, $0.body) }
        var issued = step.commands.map { IssuedCommand($0, wantsReply: step.wantsReply) }
        issued[0].mayPrecedeRequest = step.mayPrecedeRequest
        if step.wantsReply, let command = step.commands.first {
            let start = ContinuousClock.now
            let body: [UInt8]
            if inDialogue, case .request(let request) = command {
                body = try await client.request(command.body, requestID: request.id, timeout: .hang)
            } else {
                body = try await client.ask(command.routingKey, command.body, timeout: .hang)
            }
            issued[0].reply = try translator.reply(body, to: command)
            // The client sends the command again after two seconds.
            issued[0].isRepeated = ContinuousClock.now - start > .milliseconds(1900)
        } else {
            try await client.publish(messages, timeout: .hang)
        }
        let ends = Self.now
        return issued.map { Performed(issued: $0, begins: begins, ends: ends) }
    }

    /// Waits until every request has an outcome and every cancellation its effect.
    private func waitForEffects(_ performed: [Performed]) async throws {
        var requested: Set<String> = []
        var cancelled: Set<String> = []
        var recorded: Set<String> = []
        for issued in performed.map(\.issued) {
            switch issued.command {
            case .request(let request): requested.insert(request.id)
            case .record(let record): recorded.insert(record.request.id)
            case .group(let group): requested.formUnion(group.requests.map(\.id))
            case .cancelGroup(let group) where issued.reply == .done: cancelled.formUnion(group.requests.map(\.id))
            case .cancel(let id) where (issued.reply == .done || !issued.wantsReply) && !Self.isRecord(id):
                cancelled.insert(id)
            case .cancel, .cancelGroup, .change, .comment, .end, .set, .schedule, .trip, .unreadable: break
            }
        }
        let awaited = (requested, cancelled, recorded)
        // The oracle reports the outcomes that are missing.
        try? await eventually("outcomes", within: 60) {
            let outcomes = probe.outcomes(of: awaited.0.union(awaited.1))
            let records = try await Observer(client, translator).bookings(awaited.2)
            return records.count == awaited.2.count && awaited.0.allSatisfy { outcomes[$0]?.decided != nil }
                && awaited.1.allSatisfy { id in
                    outcomes[id].map { $0.cancelled != nil || $0.decided?.status == .rejected } ?? false
                }
        }
        // The events of a flight cancellation can arrive after its reply.
        let cancelsFlights = performed.contains { if case .end = $0.issued.command { true } else { false } }
        if cancelsFlights {
            let stored = try await Observer(client, translator).bookings(requested)
            let stranded = Set(stored.filter { $0.value.outcomes.cancelled != nil }.keys)
            try? await eventually("the cancellations of the flights' bookings", within: 60) {
                probe.outcomes(of: stranded).count { $0.value.cancelled != nil } == stranded.count
            }
        }
        // The second copy of a command may take effect after the reply to the first copy.
        let mayChangeMore = performed.map(\.issued).contains { issued in
            guard issued.isRepeated else { return false }
            return switch issued.command {
            case .cancel(let id): requested.contains(id) && issued.reply != .done
            case .set(let change): change.revision == nil
            case .schedule(let change): change.revision == nil
            case .request, .record, .group, .cancelGroup, .change, .comment, .end, .trip, .unreadable: false
            }
        }
        if mayChangeMore { try await Task.sleep(for: .seconds(5)) }
    }
}
