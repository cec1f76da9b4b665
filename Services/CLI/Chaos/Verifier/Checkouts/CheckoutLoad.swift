import CarameloChecking
import CarameloClient
import CarameloContract
import CarameloLocking
import CarameloModel

/// Sends checkouts concurrently with the main load. Like a web shop, it repeats each step until the step has a reply.
final class CheckoutLoad: Sendable {
    let maker: RushMaker
    /// One client for each publisher.
    private let clients: [BookingClient]
    private let load: Load
    private let start = ContinuousClock.now
    private let sent = Locked<[History.Entry]>([])
    private let finished = Locked<[Checkout]>([])

    init(_ maker: RushMaker, _ clients: [BookingClient], beside load: Load) {
        self.maker = maker
        self.clients = clients
        self.load = load
    }

    /// The requests, groups and fare changes so far.
    var entries: [History.Entry] { sent.withLock { $0 } }
    var checkouts: [Checkout] { finished.withLock { $0 } }

    /// Starts rushes until the main load is complete, and waits for their customers.
    func run(_ setup: Verdict.Setup, holdSeconds: Int) async throws {
        var maker = maker
        maker.holdSeconds = holdSeconds
        try await withThrowingDiscardingTaskGroup { group in
            var due = ContinuousClock.now
            while !load.isComplete, let rush = maker.next() {
                for customer in rush.customers { group.addTask { try await self.serve(customer) } }
                group.addTask { try await self.changeFares(rush.fareChanges) }
                due += .seconds(RushMaker.commandsPerRush) / setup.rate
                try await load.pause(until: due)
            }
        }
    }

    private func changeFares(_ changes: [PlannedCommand]) async throws {
        for change in changes {
            try await Task.sleep(for: .milliseconds(300))
            await send(change)
        }
    }

    private func serve(_ customer: Rush.Customer) async throws {
        var checkout = Checkout(id: customer.id)
        var reply: Reply?
        for step in customer.steps {
            let begins = now
            switch step {
            case .wait(let milliseconds): try await Task.sleep(for: .milliseconds(milliseconds))
            case .hold(let copies):
                var replies = try await hold(for: customer, copies: copies)
                if checkout.hold == nil {
                    let seats = Dictionary(uniqueKeysWithValues: customer.flights.map { ($0, customer.seats) })
                    checkout.hold = .init(
                        seats, seconds: customer.seconds, period: begins...now, reply: replies.removeFirst())
                }
                checkout.hold?.repliesToDuplicates += replies
            case .book(let party, let expectation):
                if case .refused? = checkout.hold?.reply { continue }
                let requests = Self.requests(for: party, expectation, in: checkout)
                reply = try await book(requests, id: customer.id)
                checkout.purchase = .init(requests, period: begins...now)
            case .bookAgain:
                guard var request = checkout.purchase?.requests.first else { continue }
                if case .outcome(let outcome)? = reply, outcome.status == .rejected { continue }
                request.id = "\(customer.id).again"
                checkout.repetition = request.id
                _ = try await book([request], id: request.id)
            case .release:
                // The reply is ignored, because the checker detects a release that had no effect.
                _ = try await ask(RoutingKey.seatsRelease, JSON.encode(SeatRelease(holdID: customer.id)), customer)
                checkout.hold?.release = begins...now
            }
        }
        finished.withLock { [checkout] in $0.append(checkout) }
    }

    private static func requests(
        for party: [SentRequest], _ expectation: Rush.Customer.Expectation, in checkout: Checkout
    ) -> [SentRequest] {
        party.map { passenger in
            let held = passenger.flight.flatMap { checkout.hold?.reply.fares?[$0] }.map(passenger.amounts)?.total
            let total: Int? =
                switch expectation {
                case .anyPrice: nil
                case .heldPrice: held
                case .wrongPrice: passenger == party.last ? held.map { $0 - 1 } : held
                case .price(let fare): passenger.amounts(at: fare).total
                }
            var request = passenger
            request.fields["expected_total"] = total.map(Value.integer)
            if checkout.hold != nil { request.fields["hold_id"] = .text(checkout.id) }
            return request
        }
    }

    private func hold(for customer: Rush.Customer, copies: Int) async throws -> [HoldReply] {
        let legs = customer.flights.map { SeatHold.Leg(flightID: $0, seats: customer.seats) }
        let body = JSON.encode(SeatHold(holdID: customer.id, flights: legs, seconds: customer.seconds))
        return try await withThrowingTaskGroup(of: HoldReply.self) { group in
            for _ in 0..<copies {
                group.addTask { try HoldReply(await self.ask(RoutingKey.seatsHold, body, customer)) }
            }
            return try await group.reduce(into: []) { $0.append($1) }
        }
    }

    /// Sends the requests, and returns when their seats and prices are decided. The reply `pending` is sufficient for
    /// that.
    private func book(_ requests: [SentRequest], id: String) async throws -> Reply {
        let planned = PlannedCommand(booking: requests, id: id)
        return try await load.untilReply(to: "\(planned.kind.rawValue) of \(id)") { await send(planned).reply }
    }

    private func ask(_ key: String, _ body: [UInt8], _ customer: Rush.Customer) async throws -> [UInt8] {
        let client = clients[Publishers.index(of: customer.id)]
        return try await load.untilReply(to: "\(key) of \(customer.id)") {
            try? await client.ask(key, body, timeout: .seconds(30))
        }
    }

    @discardableResult
    private func send(_ planned: PlannedCommand) async -> History.Entry {
        let entry = await load.send(planned)
        sent.withLock { $0.append(entry) }
        return entry
    }

    /// The nanoseconds since this load was created.
    private var now: Int { Int((ContinuousClock.now - start) / .nanoseconds(1)) }
}
