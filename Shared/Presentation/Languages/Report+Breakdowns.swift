import CarameloContract

extension Report {
    /// The reasons for rejections with their counts, most frequent first.
    package var rejectionsByCount: [(reason: String, count: Int)] {
        let lines = (rejections ?? [:]).map { (reason: $0.key, count: $0.value) }
        return lines.sorted { ($1.count, $0.reason) < ($0.count, $1.reason) }
    }

    /// A line with the sales that `lines` do not cover, which are the sales of other publishers and the sales without a
    /// publisher; nil if there are no such sales.
    package func salesBesides(_ lines: [PublisherLine], named name: String) -> PublisherLine? {
        var rest = PublisherLine(publisher: name, bookings: bookingsConfirmed, collected: totalCollected)
        for line in lines {
            rest.bookings -= line.bookings
            rest.collected -= line.collected
        }
        return rest.bookings > 0 ? rest : nil
    }
}
