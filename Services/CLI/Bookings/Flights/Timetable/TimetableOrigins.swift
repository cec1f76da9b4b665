/// Checks the spelling of origins. An origin need not be registered, but searches need its exact spelling.
struct TimetableOrigins {
    private let registered: [String]
    /// The spelling that stored flights use for the origin of a route as it was typed.
    private let stored: [FlightRoute: String]
    /// The first spelling of each new origin, by its folded name.
    private var spellings: [String: String] = [:]
    /// A cache of the results, because a timetable repeats a few routes in many rows.
    private var results: [FlightRoute: (name: String, warning: TimetableRemark?)] = [:]

    init(registered: [String], stored: [FlightRoute: String]) {
        self.registered = registered
        self.stored = stored
    }

    /// Returns the name to store, and any warning. An origin that differs only in case or accents from that of stored
    /// flights, a registered destination or an earlier row gets that spelling.
    /// - Parameter former: the flight's stored origin. Neither keeping it nor correcting its spelling needs a warning.
    mutating func check(_ origin: String, to destination: String?, replacing former: String?) -> (
        name: String, warning: TimetableRemark?
    ) {
        let route = FlightRoute(origin: origin, destination: destination)
        let result = results[route] ?? compare(origin, stored: stored[route])
        results[route] = result
        let isCorrection = result.name == origin && origin.folded == former?.folded
        return result.name == former || isCorrection ? (result.name, nil) : result
    }

    private mutating func compare(_ origin: String, stored: String?) -> (name: String, warning: TimetableRemark?) {
        // A registered name always stays: it carries the time zone, and it is how stored flights are corrected.
        if registered.contains(origin) {
            guard let stored, stored != origin else { return (origin, nil) }
            let text = "other flights have the origin \(stored.shown), and a search from \(origin.shown) "
            return (origin, TimetableRemark(text + "won't find them until they have that spelling too"))
        }
        let near = NearDestination.of(origin, among: registered)
        let isVariant = near?.folded == origin.folded
        let name = stored ?? (isVariant ? near : spellings[origin.folded]) ?? origin
        spellings[origin.folded] = name
        if name != origin { return (name, TimetableRemark("the origin \(origin.shown) is read as \(name.shown)")) }
        guard let near else { return (origin, nil) }
        let text =
            isVariant
            ? "the origin \(origin.shown) is kept, because other flights have that spelling instead of \(near.shown)"
            : "a search from \(near.shown) won't find the origin \(origin.shown)"
        return (origin, TimetableRemark(text))
    }
}
