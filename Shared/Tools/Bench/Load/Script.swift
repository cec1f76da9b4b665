/// The commands of one batch: a kind's pattern, repeated until it has caused `count` outcomes.
///
/// Each outcome has an index from 0. A new booking has the number `first` + index. Changes and cancellations are about
/// the ``earlierBookings`` numbers before `first`, each of them once.
struct Script: Sendable {
    struct Step: Equatable, Sendable {
        let action: Action
        /// The indices of its outcomes.
        let indices: Range<Int>
        /// The number of its first booking.
        let booking: Int
        /// Which of the script's flights it takes seats on, if it does.
        let flight: Int?
    }

    /// An outcome's command within the pattern.
    private struct Slot {
        let action: Action
        /// The command's position among the commands, and that of its first outcome among the outcomes.
        let position, start: Int
    }

    let kind: LoadKind
    let first: Int
    let count: Int
    /// The number of flights that it needs.
    let flights: Int
    let seatsPerFlight: Int
    /// The number of confirmed bookings that it needs, to change or cancel them.
    let earlierBookings: Int
    private let slots: [Slot]
    /// Where in `slots` the changes and cancellations are.
    private let amendments: [Int]

    init(_ kind: LoadKind, first: Int, count: Int) {
        var slots: [Slot] = []
        for (position, action) in kind.pattern.enumerated() {
            slots += repeatElement(
                Slot(action: action, position: position, start: slots.count), count: action.outcomes)
        }
        let amendments = slots.indices.filter { !slots[$0].action.isBooking }
        let (fullPatterns, remainder) = count.quotientAndRemainder(dividingBy: slots.count)
        let seats = slots.count { $0.action.takesSeats }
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
            flights = seats == 0 ? 0 : (patterns - 1) / (seatsPerFlight / seats) + 1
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
            // Passengers who travel alone are also changed alone.
            if end > count {
                return Step(action: .change, indices: index..<index + 1, booking: booking + index - start, flight: nil)
            }
            return Step(action: slot.action, indices: start..<end, booking: booking, flight: nil)
        }
        // All flights are on sale at once, and fill evenly.
        let flight = slot.action.takesSeats ? (pattern + slot.position) % flights : nil
        // Those of a last family that doesn't fit travel alone.
        if end > count {
            return Step(action: .seat, indices: index..<index + 1, booking: first + index, flight: flight)
        }
        return Step(action: slot.action, indices: start..<end, booking: first + start, flight: flight)
    }

    /// The commands in their order.
    var steps: some Sequence<Step> {
        sequence(first: step(at: 0)) { $0.indices.upperBound < count ? step(at: $0.indices.upperBound) : nil }
    }

    /// The index of a new booking's outcome; nil if the booking is not of this script.
    func index(ofBooking number: Int) -> Int? { 0..<count ~= number - first ? number - first : nil }

    /// The index of the change or cancellation of an earlier booking; nil if this script has none.
    func index(ofAmendment number: Int) -> Int? {
        let rank = number - (first - earlierBookings)
        guard 0..<earlierBookings ~= rank else { return nil }
        return rank / amendments.count * slots.count + amendments[rank % amendments.count]
    }
}
