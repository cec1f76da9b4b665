/// Models the values of a flight or destination, and applies the contract's rules for revisions and duplicates to them.
struct SettingState<Values: Hashable>: Hashable {
    /// Nil until the first command has taken effect.
    private(set) var values: Values?
    private var revision: Int?
    /// The message ids of the commands that have taken effect.
    private var applied: Set<String> = []

    /// Applies a command that contains all values.
    /// - Returns: the expected reply.
    mutating func set(_ new: Values, revision: Int?, messageID: String?) -> Reply {
        if let messageID, applied.contains(messageID) { return .repeated }
        guard isNewer(revision, than: self.revision) else {
            return revision == self.revision && new != values ? .refused("invalid_request") : .superseded
        }
        values = new
        self.revision = revision ?? self.revision
        if let messageID { applied.insert(messageID) }
        return .done
    }
}
