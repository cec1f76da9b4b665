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

/// The effects of earlier commands on a change or comment for one booking.
struct EarlierEdits {
    /// Whether a copy of the change has been applied.
    var isApplied = false
    /// The fields that other commands have set since the first copy of the command arrived.
    var superseded: Set<String> = []
    var revisions = Revisions()
}
