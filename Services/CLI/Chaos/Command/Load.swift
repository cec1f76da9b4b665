import CarameloChecking
import CarameloClient
import CarameloContract
import CarameloHarness
import CarameloLocking
import CarameloModel
import Foundation

/// Sends the commands at a steady rate, and records what came back.
final class Load: Sendable {
    /// The time limit for a confirm or an answer. After it, nobody knows whether the command arrived. Changes of
    /// destinations and flights have longer, because the correct results of later commands depend on them.
    private static func replyTimeout(with order: Order) -> Duration {
        [.set, .schedule, .end].contains(order.kind) ? longTimeout : .seconds(60)
    }

    static let longTimeout = Duration.seconds(900)

    private struct State {
        var entries: [History.Entry] = []
        var sent = 0
        var sentAtRate = 0
        /// Requests of which nobody knows whether they arrived.
        var unknown: Set<String> = []
        /// Requests that the broker has confirmed.
        var published: Set<String> = []
        /// Commands that wait for a confirm or an outcome.
        var waiting: [Order] = []
        /// No more commands are made.
        var isComplete = false
    }

    /// One for each publisher.
    private let clients: [BookingClient]
    let chains: ChainSender
    private let probe: Probe
    private let translator: Translator
    private let timeline: TimelineRecorder
    private let latencies: Latencies
    private let state = Locked(State())
    private let isOver = Locked(false)

    init(
        _ clients: [BookingClient], _ chains: ChainSender, _ probe: Probe, _ translator: Translator,
        _ timeline: TimelineRecorder, _ latencies: Latencies
    ) {
        self.clients = clients
        self.chains = chains
        self.probe = probe
        self.translator = translator
        self.timeline = timeline
        self.latencies = latencies
    }

    var sent: Int { state.withLock { $0.sent } }
    /// Leaves out the commands that were sent after the load was complete, because they include no new bookings.
    var sentAtRate: Int { state.withLock(\.sentAtRate) }
    var isComplete: Bool { state.withLock(\.isComplete) }
    var confirmed: Int { state.withLock { $0.entries.count(where: \.isCertain) } }

    /// Sends the commands that the load depends on, all at once.
    func setUp(_ orders: [Order]) async throws -> [History.Entry] {
        let entries = await withTaskGroup(of: History.Entry.self) { group in
            for var order in orders {
                // Only an answer tells that the command was carried out.
                order.wantsReply = true
                group.addTask { [order] in await self.send(order) }
            }
            return await group.reduce(into: []) { $0.append($1) }
        }
        let missing = entries.count { !$0.isCertain }
        guard missing == 0 else { throw TestFailure("\(missing) commands of the setup were not confirmed") }
        return entries
    }

    /// Sends the load at `rate` commands per second, until all are sent or ``enough()`` is called.
    func run(_ generator: Generator, rate: Int) async {
        var generator = generator
        let start = ContinuousClock.now
        await withDiscardingTaskGroup { group in
            var made = 0
            while made < generator.count, !isStopped, !isComplete {
                let due = min(generator.count, Int((ContinuousClock.now - start) / .seconds(1) * Double(rate)) + 1)
                var orders: [Order] = []
                for number in made..<max(made, due) {
                    orders.append(generator.next())
                    if number.isMultiple(of: Generator.ordersPerChain) { chains.send(generator.nextChain()) }
                }
                made = max(made, due)
                state.withLock { $0.waiting += orders.filter { $0.after != nil } }
                orders.removeAll { $0.after != nil }
                for order in orders where [.request, .invalid].contains(order.kind) {
                    if case .request(let request) = order.command { latencies.begin(request.id) }
                }
                for order in orders + released() { group.addTask { await self.perform(order) } }
                try? await Task.sleep(for: .milliseconds(20))
            }
            state.withLock { $0.isComplete = true }
        }
    }

    /// Makes no more commands. Those already made are still sent.
    /// - Returns: false if all had been made before.
    func enough() -> Bool {
        state.withLock { state in
            defer { state.isComplete = true }
            return !state.isComplete
        }
    }

    /// Sends the commands that still wait for an outcome, and the rest of the chains.
    /// - Parameter limit: the time limit, after which the rest is never sent.
    func finish(within limit: Duration) async {
        let end = ContinuousClock.now + limit
        await withDiscardingTaskGroup { group in
            while !state.withLock({ $0.waiting.isEmpty }) || !chains.isConfirmed, ContinuousClock.now < end, !isStopped
            {
                for order in released() { group.addTask { await self.perform(order) } }
                try? await Task.sleep(for: .milliseconds(200))
            }
        }
    }

    /// Stops sending.
    func stop() {
        isOver.withLock { $0 = true }
        chains.stop()
    }

    private var isStopped: Bool { isOver.withLock { $0 } || Task.isCancelled }

    var entries: [History.Entry] { state.withLock { $0.entries } }

    /// Removes and returns the commands that wait no longer. Those for a request that may be lost are dropped.
    private func released() -> [Order] {
        let waiting = state.withLock { state in
            state.waiting.removeAll { state.unknown.contains($0.after ?? "") }
            return state.waiting
        }
        let ready = waiting.filter { order in
            let id = order.after ?? ""
            return order.isRightBehind ? state.withLock { $0.published.contains(id) } : probe.isSettled(id)
        }
        if ready.isEmpty { return [] }
        let ids = Set(ready.map(\.id))
        state.withLock { state in state.waiting.removeAll { ids.contains($0.id) } }
        return ready
    }

    /// Sends a command and adds it to the history.
    func perform(_ order: Order) async {
        state.withLock { state in
            state.sent += 1
            if !state.isComplete { state.sentAtRate += 1 }
        }
        let entry = await send(order)
        if entry.isCertain { timeline.note { $0.confirmed += 1 } }
        state.withLock { state in
            state.entries.append(entry)
            switch order.command {
            case .request, .group, .record:
                let ids = order.command.requestIDs
                if entry.isCertain { state.published.formUnion(ids) } else { state.unknown.formUnion(ids) }
            default: break
            }
        }
    }

    /// Publishes a command until it is confirmed or answered, each time with the same id.
    func send(_ order: Order) async -> History.Entry {
        let start = ContinuousClock.now
        let client = clients[order.command.requestIDs.first.map(Publishers.index) ?? 0]
        while true {
            let left = start + Self.replyTimeout(with: order) - .now
            do throws(ClientError) {
                let message = ClientMessage(order.command.routingKey, order.command.body, messageID: order.id)
                guard order.wantsReply else {
                    try await client.publish(message, timeout: left)
                    return History.Entry(order: order, isCertain: true)
                }
                let answer = try await client.ask(order.command.routingKey, order.command.body, timeout: left)
                // The client sends the command again after two seconds.
                let isRepeated = ContinuousClock.now - start > .milliseconds(1900)
                let reply = try? translator.reply(answer, to: order.command)
                return History.Entry(order: order, isCertain: true, reply: reply, isRepeated: isRepeated)
            } catch {
                // A returned message has not arrived. In all other cases it may have.
                guard case .nobodyServes = error, left > .seconds(1) else {
                    return History.Entry(order: order, isCertain: false, isRepeated: order.wantsReply)
                }
                try? await Task.sleep(for: .milliseconds(200))
            }
        }
    }
}
