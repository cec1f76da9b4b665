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

    init(_ cause: EpochCause, after state: DatabaseState, _ memory: Witness.Memory, lostSince: Timestamp?) {
        self.cause = cause
        id = max(Int(state.now.milliseconds), state.epoch + 1, memory.epoch + 1)
        isLoss = state.hasLost || lostSince != nil
        completeUntil = lostSince ?? state.completeUntil
        // This process's clock counts too, since that of another server may be behind.
        let unseen = Int((memory.age ?? .zero) / Duration.milliseconds(1))
        let unknown = max(Int(state.now.milliseconds - completeUntil.milliseconds), unseen)
        firstNumber = max(state.lastNumber, memory.booking ?? 0) + cause.skippedNumbers(inMilliseconds: unknown) + 1
        // Higher than any beat that another replica remembers.
        firstBeat = max(state.beat, memory.beat) + unknown / 100 + 1
        skippedChanges = cause.skippedChanges(inMilliseconds: unknown)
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
