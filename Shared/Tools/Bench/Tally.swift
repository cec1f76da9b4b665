/// The totals of a run's bookings, cancellations and seats.
struct Tally: Equatable, Sendable {
    /// Confirmed bookings, including those that were cancelled later.
    var bookings = 0
    var cancellations = 0
    /// The seats that are currently taken.
    var seats = 0

    /// Adds the outcomes that have arrived.
    mutating func add(_ journal: RequestBatch.Journal) {
        for (index, time) in journal.arrived.enumerated() where time > 0 {
            let action = journal.script.step(at: index).action
            if action.isBooking { bookings += 1 }
            if action.takesSeats { seats += 1 }
            if action == .cancellation {
                cancellations += 1
                seats -= 1
            }
        }
    }
}
