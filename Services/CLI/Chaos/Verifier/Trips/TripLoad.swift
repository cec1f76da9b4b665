import CarameloChecking
import CarameloModel

/// Books and modifies trips concurrently with the main load.
struct TripLoad: Sendable {
    /// One trip begins for each batch of this many commands of the main load.
    static let commandsPerTrip = 100

    let sender: TripSender
    let generator: Generator
    let setup: Verdict.Setup
    /// Whether replicas of release 2.0 may take part.
    let allowsRelease20: Bool

    /// Starts trips until the main load is complete, and waits for their last rounds.
    func run(beside load: Load, holdSeconds: Int) async throws {
        var maker = TripMaker(seed: setup.seed, prefix: generator.prefix, destination: generator.destinationOfTrips)
        maker.holdSeconds = setup.checkouts ? holdSeconds : nil
        maker.allowsRelease20 = allowsRelease20
        maker.followsRequests = setup.isUndisturbed
        try await withThrowingDiscardingTaskGroup { group in
            var due = ContinuousClock.now
            var made = 0
            while !load.isComplete {
                let trip = maker.next(email: generator.address(made % generator.addresses + 1))
                group.addTask { try await sender.perform(trip) }
                made += 1
                due += .seconds(Self.commandsPerTrip) / setup.rate
                try await load.pause(until: due)
            }
        }
    }
}
