/// Defines the commands of one batch by repeating a kind's pattern until it causes `count` outcomes.
///
/// Outcomes are indexed from 0, and a new booking has the number `first` + index. Amendments (changes and
/// cancellations) apply to the ``earlierBookings`` bookings that precede `first`, and amend each booking once.
struct Script: Sendable {
    /// One command of the script.
    struct Step: Equatable, Sendable {
        let action: Action
        /// The indices of the command's outcomes.
        let indices: Range<Int>
        /// The number of the command's first booking.
        let booking: Int
        /// The index of the flight on which the command takes seats; nil if it takes no seats. A sale also takes seats
        /// on the flight with the next index.
        let flight: Int?
    }

    /// Describes one outcome of the pattern by the command that causes it.
    private struct Slot {
        let action: Action
        /// The index of the command in the pattern, and the index of its first slot.
        let position, start: Int
    }

    let kind: LoadKind
    let first: Int
    let count: Int
    /// The number of flights that the script needs.
    let flights: Int
    let seatsPerFlight: Int
    /// The number of confirmed bookings that must already exist, because the script changes or cancels them.
    let earlierBookings: Int
    private let slots: [Slot]
    /// The indices in `slots` of the changes and cancellations.
    private let amendments: [Int]

    init(_ kind: LoadKind, first: Int, count: Int) {
        var slots: [Slot] = []
        for (position, action) in kind.pattern.enumerated() {
            slots += repeatElement(
                Slot(action: action, position: position, start: slots.count), count: action.outcomes)
        }
        let amendments = slots.indices.filter { !slots[$0].action.isBooking }
        let (fullPatterns, remainder) = count.quotientAndRemainder(dividingBy: slots.count)
        let seats = slots.count(where: { $0.action.takesSeats }) / kind.legs
        let patterns = fullPatterns + min(remainder, 1)
        self.kind = kind
        self.first = first
        self.count = count
        self.slots = slots
        self.amendments = amendments
        if kind.searches > 0 {
            // Every flight keeps enough free seats to match each search.
            seatsPerFlight = 180 + count / Timetable.size
            flights = Timetable.size
        } else {
            // A flight can have a million seats at most.
            seatsPerFlight = kind == .rush ? min(count, 1_000_000) : 180
            let flightsPerLeg = seats == 0 ? 0 : (patterns - 1) / (seatsPerFlight / seats) + 1
            flights = flightsPerLeg * kind.legs
        }
        earlierBookings = fullPatterns * amendments.count + amendments.count { $0 < remainder }
    }

    /// The number of searches before all checkouts.
    var searches: Int { count * kind.searches }

    /// The command that causes the outcome with this index.
    func step(at index: Int) -> Step {
        let (pattern, offset) = index.quotientAndRemainder(dividingBy: slots.count)
        let slot = slots[offset]
        let start = index - offset + slot.start
        let end = start + slot.action.outcomes
        if let rank = amendments.firstIndex(of: slot.start) {
            let booking = first - earlierBookings + pattern * amendments.count + rank
            // The members of an incomplete last family were booked individually, so they are also changed individually.
            if end > count {
                return Step(action: .change, indices: index..<index + 1, booking: booking + index - start, flight: nil)
            }
            return Step(action: slot.action, indices: start..<end, booking: booking, flight: nil)
        }
        // All flights are on sale at once, and fill evenly.
        let flight = slot.action.takesSeats ? (pattern + slot.position) * kind.legs % flights : nil
        // If the last family does not fit into `count`, its members are booked individually.
        if end > count {
            return Step(action: .seat, indices: index..<index + 1, booking: first + index, flight: flight)
        }
        return Step(action: slot.action, indices: start..<end, booking: first + start, flight: flight)
    }

    /// The leg that the outcome with this index books: 1 for the second flight of a sale, and otherwise 0.
    func leg(at index: Int) -> Int { index % kind.checkoutSize / kind.seatsPerLeg }

    /// The commands in their order.
    var steps: some Sequence<Step> {
        sequence(first: step(at: 0)) { $0.indices.upperBound < count ? step(at: $0.indices.upperBound) : nil }
    }

    /// The index of a new booking's outcome; nil if the booking does not belong to this script.
    func index(ofBooking number: Int) -> Int? { 0..<count ~= number - first ? number - first : nil }

    /// The index of the outcome that changes or cancels an earlier booking; nil if this script does not amend it.
    func index(ofAmendment number: Int) -> Int? {
        let rank = number - (first - earlierBookings)
        guard 0..<earlierBookings ~= rank else { return nil }
        return rank / amendments.count * slots.count + amendments[rank % amendments.count]
    }
}
