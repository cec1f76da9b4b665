import CarameloAMQP
import CarameloExperiments
import CarameloLocking
import CarameloModel

/// Sends the rounds of trips, and records their replies and the replies to `query.trip`.
package final class TripSender: Sendable {
    private let chains: ChainSender
    private let observer: Observer
    private let isDisturbed: Bool
    private let timer: StallTimer
    private let trips = Locked<[String: Trip]>([:])

    /// A round that lacks replies is sent again after a delay. The delay starts at the lower bound, and doubles with
    /// each attempt up to the upper bound.
    private static let resendDelays = Duration.seconds(5)...Duration.seconds(20)

    /// - Parameters:
    ///   - isDisturbed: whether the run may have faults, after which the broker redelivers commands.
    ///   - timer: limits the waits. Each completed round counts as progress.
    ///   - onSend: is called with each command when it is sent.
    package init(
        _ addresses: [AMQPAddress], _ translator: Translator, _ observer: Observer, isDisturbed: Bool,
        timer: StallTimer, onSend: @escaping @Sendable (Command) -> Void = { _ in }
    ) {
        chains = ChainSender(addresses, translator, onSend: onSend)
        self.observer = observer
        self.isDisturbed = isDisturbed
        self.timer = timer
    }

    /// The trips, each with the rounds that have begun.
    package var sent: [Trip] { trips.withLock { $0.values.sorted { $0.id < $1.id } } }

    package func stop() { chains.stop() }

    /// Sends one round after the other.
    /// - Throws: ``TestFailure`` if a round is still incomplete when the timer expires.
    @discardableResult
    package func perform(_ plan: Trip) async throws -> Trip {
        var trip = plan
        trip.rounds = []
        for round in plan.rounds {
            trip.rounds.append(round)
            trips.withLock { [trip] in $0[trip.id] = trip }
            trip.rounds[trip.rounds.count - 1] = try await perform(round, of: trip)
            timer.recordProgress()
        }
        trips.withLock { [trip] in $0[trip.id] = trip }
        return trip
    }

    /// - Parameter trip: the trip so far, whose last round is `plan`.
    private func perform(_ plan: Trip.Round, of trip: Trip) async throws -> Trip.Round {
        let start = ContinuousClock.now
        let chain = Chain(trip.id, plan.links, isNamed: trip.isNamed)
        guard plan.links.contains(where: { !$0.command.requestIDs.isEmpty }) else {
            return try await send(chain, since: start)
        }
        async let during = view(of: trip, after: .milliseconds(.random(in: 5...40)), since: start) { _ in true }
        var round = try await send(chain, since: start)
        round.during = try await during
        round.after = try await view(of: trip, after: .zero, since: start, where: \.pending.isEmpty)
        return round
    }

    /// Publishes a chain, with the same message ids each time, until every link has a reply.
    private func send(_ chain: Chain, since start: ContinuousClock.Instant) async throws -> Trip.Round {
        var round = Trip.Round(chain.links)
        var attempts: [Int] = []
        var resendDelay = Self.resendDelays.lowerBound
        var due = ContinuousClock.now
        func isConfirmed(_ attempt: Int) -> Bool { chains[attempt].confirmed == chain.links.count }
        while round.replies.count < chain.links.count {
            guard !timer.hasExpired(since: start) else {
                throw TestFailure(
                    "a command of \(chain.subject) had no reply, and nothing made progress for \(timer.limit)")
            }
            // An unconfirmed attempt is not repeated here, because `ChainSender` publishes it again.
            if due <= .now, attempts.last.map(isConfirmed) ?? true {
                attempts.append(chains.send(chain))
                due = .now + resendDelay
                resendDelay = min(resendDelay * 2, Self.resendDelays.upperBound)
            }
            try await Task.sleep(for: .milliseconds(50))
            for attempt in attempts { round.replies.merge(chains[attempt].replies) { first, _ in first } }
        }
        round.isDisturbed = isDisturbed || attempts.count > 1 || chains[attempts[0]].resentFrom != nil
        return round
    }

    private func view(
        of trip: Trip, after delay: Duration, since start: ContinuousClock.Instant,
        where condition: (TripView) -> Bool
    ) async throws -> TripView {
        try await Task.sleep(for: delay)
        repeat {
            if let view = try? await trip.markingPending(in: observer.view(of: trip)), condition(view) { return view }
            try await Task.sleep(for: .milliseconds(300))
        } while !timer.hasExpired(since: start)
        throw TestFailure("query.trip of \(trip.id) had no reply without unsettled bookings within \(timer.limit)")
    }
}
