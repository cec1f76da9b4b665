import CarameloContract

/// The revision with which each field of a booking was last changed.
struct Revisions {
    /// The revisions by field name. A field is absent if none of its changes had a revision.
    var values: [String: Int] = [:]

    /// The names of the fields that already have this revision or a later revision.
    func fields(atOrAbove revision: Int?) -> [String] {
        revision.map { revision in values.filter { $0.value >= revision }.map(\.key) } ?? []
    }

    /// Sets the field's revision. A change without a revision is always accepted.
    /// - Returns: false if the field already has this revision or a later revision.
    mutating func advance(_ field: PassengerField, to revision: Int?) -> Bool {
        guard let revision else { return true }
        if let last = values[field.name], revision <= last { return false }
        values[field.name] = revision
        return true
    }
}

/// The effects of earlier commands on a command for one booking, flight or destination.
struct EarlierEdits {
    /// Whether a copy of the command has been applied.
    var isApplied = false
    /// The fields that other commands have set since the first copy of the command arrived.
    var superseded: Set<String> = []
    var revisions = Revisions()

    /// The reply to a copy of a command that sets all of its fields or none; nil if the command must be executed.
    var replyToCopy: CommandReply? { isApplied ? .repeated : superseded.isEmpty ? nil : .superseded }
}

extension CommandReply {
    /// The refusal of a command that has the stored revision, but other values. Its sender has not increased the
    /// revision, or always sends 0.
    static let revisionReused = invalid([
        Problem(
            field: "revision", problem: "is stored with different values: use a higher revision, or omit it",
            code: .notAllowed)
    ])

    /// The reply to a command for a flight or destination whose revision is not greater than the stored revision;
    /// otherwise nil.
    init?(revision: Int?, stored: Int?, changesValues: Bool) {
        guard let revision, let stored, revision <= stored else { return nil }
        self = revision == stored && changesValues ? .revisionReused : .superseded
    }
}
