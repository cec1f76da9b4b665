import CarameloAMQP
import CarameloContract
import CarameloRuntime

extension Execution {
    /// The result of a `destination.set` or `flight.schedule` whose revision is not greater than the stored revision.
    ///
    /// The stored revision with other values is not a duplicate: its sender has failed to increase the revision.
    /// Without a `reply_to`, only a dead letter can show that.
    static func superseded(_ delivery: Delivery, isConflict: Bool) -> Execution {
        guard isConflict, delivery.message.replyTo?.isEmpty != false else { return .reply(.superseded) }
        let detail = "this revision is stored with other values: a change needs a greater revision, or none"
        return .done(CommandResult(failure: "revision_reused", detail))
    }
}
