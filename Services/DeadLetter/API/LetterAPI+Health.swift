import CarameloContract
import CarameloRuntime

extension LetterAPI {
    /// Replies to `query.health.dead-letter`.
    var health: Subscription {
        let name = "the store of dead letters"
        return Subscription(healthOf: .deadLetter, service, dependency: name) { health in
            try await catchUp()
            let problem = try log.isFull ? "it is full, so new letters wait at the broker" : nil
            health.dependencies = [ServiceHealth.Dependency(name, problem: problem)]
            health.letters = try log.withState { $0.openLetters }
        }
    }
}

extension StoreState {
    /// The number of open letters, with the time and id of the oldest open letter.
    var openLetters: ServiceHealth.Waiting {
        let open = letters.indices.filter { letters[$0].status == .open }
        let oldest = open.min { letters[$0].at < letters[$1].at }.map { letters[$0] }
        return ServiceHealth.Waiting(count: open.count, since: oldest?.at, oldest: oldest?.id.description)
    }
}
