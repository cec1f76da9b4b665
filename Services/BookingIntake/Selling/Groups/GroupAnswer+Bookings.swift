import CarameloContract

extension GroupAnswer {
    init(_ groupID: String, _ bookings: [StoredBooking]) {
        self.init(groupID: groupID, bookings: Line.all(of: bookings))
        publisher = bookings.first?.publisher
    }
}

extension GroupAnswer.Line {
    /// A line for each booking, with as many of the problems as fit into a message.
    fileprivate static func all(of bookings: [StoredBooking]) -> [Self] {
        var lines = bookings.map(Self.init)
        let problems = bookings.map { $0.request.problems.flatMap(StoredProblems.read) ?? [] }
        if problems.allSatisfy(\.isEmpty) { return lines }
        let fitting = Page.count(of: problems, size: Page.size - JSON.encode(lines).count)
        for index in lines.indices.prefix(fitting) where !problems[index].isEmpty {
            lines[index].problems = problems[index]
        }
        return lines
    }

    private init(_ booking: StoredBooking) {
        self.init(
            requestID: booking.requestID, status: booking.status.line, totalPrice: booking.decision?.totalPrice,
            reason: booking.reason)
        bookingNumber = booking.number
        currentTotal = booking.decision?.currentTotal
    }
}

extension ExchangeAnswer {
    /// - Parameter groupID: the group of the trip, which rejected bookings do not have.
    init(_ bookings: [StoredBooking], inGroup groupID: String?, trip: Trip?) {
        self.init(
            groupID: groupID, bookings: GroupAnswer.Line.all(of: bookings),
            brokenTrip: trip.flatMap { BrokenTrip($0, afterMoving: Set(bookings.map(\.requestID))) })
    }
}
