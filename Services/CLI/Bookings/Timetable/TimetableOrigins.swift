/// Checks the spelling of origins. An origin need not be registered, but searches need its exact spelling.
struct TimetableOrigins {
    private let registered: [String]
    /// The first spelling of each unregistered origin, by its folded name.
    private var spellings: [String: String] = [:]
    /// A cache of the results, because a timetable repeats a few origins in many rows.
    private var results: [String: (name: String, warning: TimetableRemark?)] = [:]

    init(registered: [String]) { self.registered = registered }

    /// Returns the name to store, and any warning. An origin that differs from a registered destination only in case,
    /// accents or spaces gets the registered spelling.
    mutating func check(_ origin: String) -> (name: String, warning: TimetableRemark?) {
        let result = results[origin] ?? compare(origin)
        results[origin] = result
        return result
    }

    private mutating func compare(_ origin: String) -> (name: String, warning: TimetableRemark?) {
        if registered.contains(origin) { return (origin, nil) }
        let near = NearDestination.of(origin, among: registered)
        if let near, near.folded == origin.folded {
            return (near, TimetableRemark("the origin \(origin.shown) is read as \(near.shown)"))
        }
        let usual = near ?? spellings[origin.folded] ?? origin
        spellings[origin.folded] = usual
        if usual == origin { return (origin, nil) }
        return (origin, TimetableRemark("a search from \(usual.shown) won't find the origin \(origin.shown)"))
    }
}
