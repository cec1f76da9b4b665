import CarameloModel

/// Commands and outcomes for the oracle's tests.
enum Sample {
    /// Makes a valid request with some fields replaced.
    static func request(_ id: String, _ changes: [String: Value] = [:]) -> SentRequest {
        let fields: [String: Value] = [
            "passenger_name": .text("Juan Pérez"), "passenger_age": .integer(9), "email": .text("juan@example.com"),
            "destination": .text("Cartagena"),
        ]
        return SentRequest(id: id, fields: fields.merging(changes) { $1 })
    }

    private static func outcome(_ request: SentRequest, _ status: Outcome.Status, without: [String] = []) -> Outcome {
        var outcome = Outcome(status)
        outcome.echo = ["has_pet": .flag(false), "has_promotion": .flag(false)].merging(request.fields) { $1 }
        for field in without + ["flight_id", "expires_at", "hold_id"] { outcome.echo[field] = nil }
        outcome.day = "2026-11-21"
        return outcome
    }

    /// Confirms a request to Cartagena at the first fare, without pet and promotion.
    static func confirmed(_ request: SentRequest, isFirst: Bool = true) -> Outcome {
        var outcome = outcome(request, .confirmed)
        outcome.amounts = Amounts(base: 25_000_000, discount: 0, tax: 1_250_000, petTax: 0, total: 26_250_000)
        outcome.isFirst = isFirst
        outcome.points = isFirst ? 526 : 26
        return outcome
    }

    static func rejected(_ request: SentRequest, _ reason: String, problems: [String] = []) -> Outcome {
        var outcome = outcome(request, .rejected, without: problems)
        outcome.reason = reason
        outcome.problems = Set(problems)
        return outcome
    }

    /// Schedules a flight to Cartagena.
    static func flight(_ seats: Int, revision: Int? = nil) -> FlightChange {
        FlightChange("F", to: "Cartagena", departs: "2099-01-01T00:00:00Z", seats: seats, revision: revision)
    }
}

extension Oracle {
    /// Checks commands that were in flight together, with their replies and outcomes.
    /// - Parameter isRace: cancellations may have been published before their requests.
    mutating func check(
        _ commands: [(Command, Reply?)], _ outcomes: [String: Outcome] = [:], isRace: Bool = false
    ) -> [Difference] {
        let outcomes = outcomes.mapValues { outcome in
            guard outcome.status == .cancelled else { return Outcomes(decided: outcome) }
            var confirmation = outcome
            confirmation.status = .confirmed
            confirmation.reason = nil
            return Outcomes(decided: confirmation, cancelled: outcome)
        }
        var issued = commands.map { IssuedCommand($0, reply: $1) }
        for index in issued.indices { issued[index].mayPrecedeRequest = isRace }
        return check(Phase(begins: 1_700_000_000_000, ends: 1_700_000_001_000, issued, outcomes: outcomes))
    }

    /// Creates an oracle that has checked the given phases; nil if any phase has a difference.
    static func after(_ phases: [([(Command, Reply?)], [String: Outcome])]) -> Oracle? {
        var oracle = Oracle()
        for (commands, outcomes) in phases where !oracle.check(commands, outcomes).isEmpty { return nil }
        return oracle
    }
}
