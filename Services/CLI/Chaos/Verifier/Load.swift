import CarameloChecking
import CarameloClient
import CarameloContract
import CarameloExperiments
import CarameloLocking
import CarameloModel
import Foundation

/// Sends the generated commands at a steady rate, and records their confirms and replies.
package final class Load: Sendable {
    /// How long a run may make no progress while it waits for a result that it cannot do without.
    static let longTimeout = Duration.seconds(900)

    private struct State {
        var entries: [History.Entry] = []
        var sent = 0
        var sentAtRate = 0
        /// The ids of the requests that may or may not have arrived.
        var unknown: Set<String> = []
        /// The ids of the requests that the broker has confirmed.
        var published: Set<String> = []
        /// The commands that are held back until an earlier request has a confirm or an outcome.
        var waiting: [PlannedCommand] = []
        /// Whether the generation of commands has ended.
        var isComplete = false
    }

    /// One client for each publisher.
    private let clients: [BookingClient]
    let chains: ChainSender
    /// All parts of a run share this timer, because their commands wait in the same backlog.
    let timer: StallTimer
    private let probe: Probe
    private let translator: Translator
    private let timeline: TimelineRecorder
    private let latencies: Latencies
    private let state = Locked(State())
    private let isStopRequested = Locked(false)

    init(
        _ clients: [BookingClient], _ chains: ChainSender, _ probe: Probe, _ translator: Translator,
        _ timeline: TimelineRecorder, _ latencies: Latencies, _ timer: StallTimer
    ) {
        self.clients = clients
        self.chains = chains
        self.probe = probe
        self.translator = translator
        self.timeline = timeline
        self.latencies = latencies
        self.timer = timer
    }

    package var sent: Int { state.withLock { $0.sent } }
    /// The number of commands sent before the load was complete. Later commands are excluded, because they include no
    /// new bookings.
    package var sentAtRate: Int { state.withLock(\.sentAtRate) }
    package var isComplete: Bool { state.withLock(\.isComplete) }
    package var confirmed: Int { state.withLock { $0.entries.count(where: \.isAcknowledged) } }

    /// Sends the commands that the load depends on, all at once.
    func setUp(_ commands: [PlannedCommand]) async throws -> [History.Entry] {
        let entries = await withTaskGroup(of: History.Entry.self) { group in
            for var planned in commands {
                // Only a reply shows that the command has taken effect.
                planned.wantsReply = true
                group.addTask { [planned] in await self.send(planned) }
            }
            return await group.reduce(into: []) { $0.append($1) }
        }
        let missing = entries.count { !$0.isAcknowledged }
        guard missing == 0 else { throw TestFailure("\(missing) commands of the setup were not confirmed") }
        return entries
    }

    /// Sends the load at `rate` commands per second, until all are sent or ``stopGenerating()`` is called.
    func run(_ generator: Generator, rate: Int) async {
        var generator = generator
        let start = ContinuousClock.now
        await withDiscardingTaskGroup { group in
            var generated = 0
            while generated < generator.count, !isStopped, !isComplete {
                let due = min(generator.count, Int((ContinuousClock.now - start) / .seconds(1) * Double(rate)) + 1)
                var commands: [PlannedCommand] = []
                for number in generated..<max(generated, due) {
                    commands.append(generator.next())
                    if number.isMultiple(of: Generator.commandsPerChain) { chains.send(generator.nextChain()) }
                }
                generated = max(generated, due)
                state.withLock { $0.waiting += commands.filter { $0.after != nil } }
                commands.removeAll { $0.after != nil }
                // A wait begins when the command is due, even if this process is too busy to send it at once.
                for planned in commands { latencies.begin(planned.command) }
                for planned in commands + takeReadyCommands() { group.addTask { await self.perform(planned) } }
                try? await Task.sleep(for: .milliseconds(20))
            }
            state.withLock { $0.isComplete = true }
        }
    }

    /// Stops generating commands. The commands that were already generated are still sent.
    /// - Returns: false if all commands had already been generated.
    package func stopGenerating() -> Bool {
        state.withLock { state in
            defer { state.isComplete = true }
            return !state.isComplete
        }
    }

    /// Sends the commands that are still held back, and waits until all chains are confirmed.
    /// - Parameter limit: the time limit, after which the remaining commands are never sent.
    func finish(within limit: Duration) async {
        let end = ContinuousClock.now + limit
        await withDiscardingTaskGroup { group in
            while !state.withLock({ $0.waiting.isEmpty }) || !chains.isConfirmed, ContinuousClock.now < end, !isStopped
            {
                for planned in takeReadyCommands() { group.addTask { await self.perform(planned) } }
                try? await Task.sleep(for: .milliseconds(200))
            }
        }
    }

    /// Stops sending.
    func stop() {
        isStopRequested.withLock { $0 = true }
        chains.stop()
    }

    private var isStopped: Bool { isStopRequested.withLock { $0 } || Task.isCancelled }

    var entries: [History.Entry] { state.withLock { $0.entries } }

    /// Removes and returns the held-back commands that can be sent now. Commands that wait for a request that may have
    /// been lost are dropped.
    private func takeReadyCommands() -> [PlannedCommand] {
        let waiting = state.withLock { state in
            state.waiting.removeAll { state.unknown.contains($0.after ?? "") }
            return state.waiting
        }
        let ready = waiting.filter { planned in
            let id = planned.after ?? ""
            return planned.waitsOnlyForConfirm ? state.withLock { $0.published.contains(id) } : probe.isDecided(id)
        }
        if ready.isEmpty { return [] }
        let ids = Set(ready.map(\.id))
        state.withLock { state in state.waiting.removeAll { ids.contains($0.id) } }
        return ready
    }

    /// Sends a command and adds it to the history.
    package func perform(_ planned: PlannedCommand) async {
        state.withLock { state in
            state.sent += 1
            if !state.isComplete { state.sentAtRate += 1 }
        }
        let entry = await send(planned)
        if entry.isAcknowledged { timeline.record { $0.confirmed += 1 } }
        state.withLock { state in
            state.entries.append(entry)
            switch planned.command {
            case .request, .group, .record:
                let ids = planned.command.requestIDs
                if entry.isAcknowledged { state.published.formUnion(ids) } else { state.unknown.formUnion(ids) }
            default: break
            }
        }
    }

    /// Waits until a time, or until the generation of commands has ended.
    func pause(until end: ContinuousClock.Instant) async throws {
        while .now < end, !isComplete { try await Task.sleep(for: .milliseconds(50)) }
        try Task.checkCancellation()
    }

    /// Repeats an attempt until it returns a reply.
    /// - Throws: ``TestFailure`` if the timer expires first.
    func untilReply<Received>(to step: String, _ attempt: () async -> Received?) async throws -> Received {
        let start = ContinuousClock.now
        repeat {
            if let reply = await attempt() {
                timer.recordProgress()
                return reply
            }
            try await Task.sleep(for: .milliseconds(200))
        } while !timer.hasExpired(since: start)
        throw TestFailure("\(step) had no reply, and nothing made progress for \(timer.limit)")
    }

    /// When a command without a confirm or a reply counts as unknown. Changes of destinations and flights wait as long
    /// as the run makes progress, because the expected results of later commands depend on them.
    private func deadline(for planned: PlannedCommand, since start: ContinuousClock.Instant) -> ContinuousClock.Instant
    {
        [.set, .schedule, .end].contains(planned.kind) ? timer.expiry(since: start) : start + .seconds(60)
    }

    /// Publishes a command until it is confirmed or has a reply, each time with the same id.
    func send(_ planned: PlannedCommand) async -> History.Entry {
        let start = ContinuousClock.now
        latencies.begin(planned.command)
        let client = clients[planned.command.requestIDs.first.map(Publishers.index) ?? 0]
        let messageID = UUID().uuidString.lowercased()
        while true {
            let end = deadline(for: planned, since: start)
            let remaining = end - .now
            do throws(ClientError) {
                let message = ClientMessage(planned.command.routingKey, planned.command.body, messageID: planned.id)
                guard planned.wantsReply else {
                    try await client.publish(message, timeout: remaining)
                    return History.Entry(planned: planned, isAcknowledged: true)
                }
                let body = try await client.ask(
                    planned.command.routingKey, planned.command.body, id: messageID, timeout: remaining)
                timer.recordProgress()
                // The client sends the command again after two seconds.
                let isRepeated = ContinuousClock.now - start > .milliseconds(1900)
                let reply = try? translator.reply(body, to: planned.command)
                return History.Entry(planned: planned, isAcknowledged: true, reply: reply, isRepeated: isRepeated)
            } catch {
                // Other commands have made progress meanwhile, and have moved the deadline.
                if .now >= end, .now < deadline(for: planned, since: start) { continue }
                // Only a returned message has certainly not arrived, so no other error is retried.
                guard case .nobodyServes = error, remaining > .seconds(1) else {
                    return History.Entry(planned: planned, isAcknowledged: false, isRepeated: planned.wantsReply)
                }
                try? await Task.sleep(for: .milliseconds(200))
            }
        }
    }
}
