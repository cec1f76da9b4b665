/// The query `query.holders`, from `bookings`: who holds seats on a flight. The reply is a ``HolderList``.
package struct HoldersQuery: TableMessage {
    package var flightID = ""

    package init() {}

    package init(flightID: String) { self.flightID = flightID }

    package static let fields = [MessageField("flight_id", required: \Self.flightID, Rules.flightID)]
}

/// The publishers that have valid holds on a flight, with the most seats first.
package struct HolderList: Codable, Sendable, Equatable {
    package struct Holder: Codable, Sendable, Equatable {
        package let publisher: String
        package let seats: Int
        /// When the last of the publisher's holds expires.
        package let until: Timestamp

        package init(publisher: String, seats: Int, until: Timestamp) {
            self.publisher = publisher
            self.seats = seats
            self.until = until
        }
    }

    package let holders: [Holder]

    package init(holders: [Holder]) { self.holders = holders }
}
