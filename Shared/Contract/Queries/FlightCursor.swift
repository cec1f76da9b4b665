/// The position after a page of `query.flights`. Its text is the last flight's departure time in milliseconds, a space,
/// and that flight's id.
package struct FlightCursor: Sendable, Equatable {
    package let departsAt: Timestamp
    package let flightID: String

    /// The cursor of the page that follows this flight.
    package init(after flight: Flight) {
        departsAt = flight.departsAt
        flightID = flight.flightID
    }

    /// Parses the `next` of a page. Fails for any other text.
    package init?(_ text: String) {
        // Split by bytes, because an id that begins with a combining mark forms one `Character` with the space.
        let parts = text.utf8.split(separator: UInt8(ascii: " "), maxSplits: 1, omittingEmptySubsequences: false)
            .map { String(decoding: $0, as: UTF8.self) }
        guard parts.count == 2, !parts[1].isEmpty, let milliseconds = Int64(parts[0]) else { return nil }
        departsAt = Timestamp(milliseconds: milliseconds)
        flightID = parts[1]
        guard departsAt.milliseconds == milliseconds else { return nil }
    }

    /// The value of `next`.
    package var text: String { "\(departsAt.milliseconds) \(flightID)" }

    /// The rule for `after`: a cursor, or "" for the first page.
    static let rule = Rule<String>(expectation: Rules.textCursor.expectation, schema: Rules.textCursor.schema) {
        guard let text = Rules.textCursor.read($0), text.isEmpty || FlightCursor(text) != nil else { return nil }
        return text
    }
}
