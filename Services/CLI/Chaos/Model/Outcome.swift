/// The reply to a command, sent to its `reply_to`.
package enum Reply: Sendable, Hashable {
    /// `{"ok": true}`
    case done
    /// `{"ok": true, "superseded": true}`
    case superseded
    /// `{"ok": true, "repeated": true}`
    case repeated
    /// `{"ok": false}` with this code.
    case refused(String)
    /// The booking is still pending.
    case pending
    case outcome(Outcome)
}

/// The confirmation, rejection or cancellation of a booking. It has the fields that the contract's rules determine.
package struct Outcome: Sendable, Hashable {
    package enum Status: String, Sendable {
        case confirmed, rejected, cancelled
    }
    package var status: Status
    /// `reason`, when rejected.
    package var reason: String?
    /// `current_total`, with the reason `price_changed`.
    package var currentTotal: Int?
    /// The fields named in `problems`.
    package var problems: Set<String> = []
    /// The fields copied from the request, by name.
    package var echo: [String: Value] = [:]
    /// Nil for a rejection, as are ``points`` and ``isFirst``.
    package var amounts: Amounts?
    /// `loyalty_points`
    package var points: Int?
    /// `first_booking`
    package var isFirst: Bool?
    /// The day of the confirmation or rejection in `REPORT_TIME_ZONE`. A cancellation doesn't change it.
    package var day = ""

    package init(_ status: Status) { self.status = status }

    /// The cancellation that corresponds to this confirmation. Only the status differs.
    package var cancelled: Outcome {
        var outcome = self
        outcome.status = .cancelled
        return outcome
    }
}

/// The outcomes of one request: its confirmation or rejection, and its cancellation.
package struct Outcomes: Sendable, Hashable {
    package var decided: Outcome?
    package var cancelled: Outcome?

    package init(decided: Outcome? = nil, cancelled: Outcome? = nil) {
        self.decided = decided
        self.cancelled = cancelled
    }
}
