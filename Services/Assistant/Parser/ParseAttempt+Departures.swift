extension ParseAttempt {
    /// Puts back the terms that ask about travel instead of sales, so that the question is refused. Reports and
    /// forecasts count bookings by the day of the sale, and have no data about departures.
    mutating func putBackTravelTerms() {
        let namesSales = question.has(.revenue, .selling, .booking, .summary)
        var terms = question.terms.filter { term in
            // `trips sold` and `How did sales go?` are about sales.
            let meansSales = namesSales && (term.isAbout(.journey) || question.has(.how))
            return term.isAbout(.travel) && !meansSales
        }
        if !namesSales, countsTravellers {
            // `carry`, `llevar` and `take a flight` also mean travel if travellers are their only object.
            terms += question.terms.filter { $0.isAbout(.making, .bringing, .flight) }
            if question.features.contains(.wentOrWas) {
                terms += question.terms.filter { $0.place != nil && $0.preposition == .to }
            }
        }
        putBack(terms.filter { !unconsumed.contains($0) })
    }

    private var countsTravellers: Bool {
        let hasOtherObject =
            question.has(.amount, .price, .tax, .ticket, .promotion, .candies, .points, .cancelled, .refund, .rejected)
            || (question.has(.people) && question.has(.pet))
        return question.has(.people, .children, .pet) && !hasOtherObject
    }
}
