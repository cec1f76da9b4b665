import CarameloContract
import Logging

/// A new epoch. Nothing of a lost history is left to count on from, so its values come from the clock.
struct Epoch: Sendable {
    let id: Int
    let cause: EpochCause
    /// Whether something is known to be missing.
    let isLoss: Bool
    let completeUntil: Timestamp
    let firstNumber: Int
    let firstBeat: Int
    let skippedChanges: Int

    init(_ cause: EpochCause, after state: DatabaseState, _ mark: HighWaterMark.Snapshot, lostSince: Timestamp?) {
        self.cause = cause
        id = max(Int(state.now.milliseconds), state.epoch + 1, mark.epoch + 1)
        isLoss = state.hasLostData || lostSince != nil
        completeUntil = lostSince ?? state.completeUntil
        // This process's clock counts too, since that of another server may be behind.
        let millisecondsSinceSeen = Int((mark.age ?? .zero) / Duration.milliseconds(1))
        let unknownMilliseconds = max(Int(state.now.milliseconds - completeUntil.milliseconds), millisecondsSinceSeen)
        firstNumber =
            max(state.lastNumber, mark.booking ?? 0) + cause.skippedNumbers(inMilliseconds: unknownMilliseconds) + 1
        // Higher than any beat that another replica remembers.
        firstBeat = max(state.beat, mark.beat) + unknownMilliseconds / 100 + 1
        skippedChanges = cause.skippedChanges(inMilliseconds: unknownMilliseconds)
    }

    var level: Logger.Level {
        if isLoss { return .error }
        return cause.isReplacement ? .warning : .info
    }

    var message: Logger.Message {
        if isLoss { return "PostgreSQL went back in time" }
        return cause.isReplacement ? "another copy of the database is in use" : "PostgreSQL was restarted"
    }

    var metadata: Logger.Metadata {
        ["cause": "\(cause.rawValue)", "complete_until": "\(completeUntil)", "next_booking_number": "\(firstNumber)"]
    }
}
