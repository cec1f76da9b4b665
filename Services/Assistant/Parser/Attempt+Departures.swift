extension Attempt {
    /// Gives back the terms that ask who travels. Reports and forecasts count bookings by the day of the sale, and
    /// know nothing about departures.
    mutating func leaveDepartures() {
        let namesSales = reading.has(.takings, .selling, .booking, .summary)
        var terms = reading.terms.filter { term in
            // `trips sold` and `How did sales go?` are about sales.
            term.isAbout(.travel) && !(namesSales && (term.isAbout(.journey) || reading.has(.how)))
        }
        if !namesSales, countsTravellers {
            // With travellers as their only object, `carry`, `llevar` and `take a flight` mean travel too.
            terms += reading.terms.filter { $0.isAbout(.making, .bringing, .flight) }
            if reading.marks.contains(.wentOrWas) {
                terms += reading.terms.filter { $0.place != nil && $0.link == .to }
            }
        }
        leave(terms.filter { !unread.contains($0) })
    }

    private var countsTravellers: Bool {
        let hasOtherObject =
            reading.has(.amount, .price, .tax, .ticket, .promotion, .candies, .points, .cancelled, .refund, .rejected)
            || reading.has(.people) && reading.has(.pet)
        return reading.has(.people, .children, .pet) && !hasOtherObject
    }
}
