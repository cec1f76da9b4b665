/// A range of booking numbers that was skipped when an epoch began. No stored booking has such a number, but a booking
/// that the database has lost may have one.
package struct NumberGap: Codable, Sendable, Equatable {
    package let first: Int
    package let last: Int

    package init(first: Int, last: Int) {
        self.first = first
        self.last = last
    }

    var isInRange: Bool { first.isPosition && last.isPosition && first <= last }
}
