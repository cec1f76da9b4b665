import CarameloModel

extension Verdict {
    /// A part of the system that the run could not check.
    struct Unchecked: Codable, Sendable {
        var subject: String
        var reason: String

        var sentence: String { "Not checked: \(subject), because \(reason)" }
    }

    /// Adds the findings of the final health check, and lists what the run could not check.
    package mutating func recordCoverage(of session: Session, _ health: FinalHealth) {
        // Causes are listed before their effects, because only the first findings are printed.
        findings.insert(contentsOf: health.findings, at: 0)
        if !health.isPermitted { skip("consumers", because: "the login may not send query.health.*") }
        if session.shopListeners == nil { skip("booking_outcomes", because: "the login may not read that exchange") }
        if !setup.checkouts { skip("checkouts", because: "--no-checkouts was given") }
        if counts.checkouts?.guaranteed == 0 {
            skip("holds", because: "no request had a certainly valid hold; see HOLD_MAX_SEATS and HOLD_MAX_SECONDS")
        }
        if !setup.trips { for subject in ["trips", "the ledger"] { skip(subject, because: "--no-trips was given") } }
        if !session.changesTariff {
            let reason =
                setup.deployment == nil
                ? "the previous release may not support one" : "the run leaves the installation's tariff alone"
            skip("prices from a tariff", because: reason)
        }
        if !session.generator.hasDeadLetters {
            skip("dead letters", because: "the run sends no command that should become a dead letter")
        }
        skip("mail delivery", because: "the run has no access to the mailboxes")
    }

    /// Lists as unchecked the settings whose values were inferred from the events under test.
    mutating func recordInferred(_ rules: Rules, insteadOf defaults: Rules) {
        let settings: KeyValuePairs = ["LOYALTY_POINT_AMOUNT": \Rules.pointAmount, "CANDY_COST": \Rules.candyCost]
        for (name, value) in settings where rules[keyPath: value] != defaults[keyPath: value] {
            let reason = "no query returns it; the run used \(rules[keyPath: value]), which fits the events"
            skip("the value of \(name)", because: reason)
        }
    }

    mutating func skip(_ subject: String, because reason: String) {
        unchecked.append(Unchecked(subject: subject, reason: reason))
    }
}
