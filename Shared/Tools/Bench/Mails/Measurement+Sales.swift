extension Measurement {
    /// The results of the kind `sale`, counted in sales instead of outcomes.
    struct Sales: Codable, Sendable {
        /// The numbers of sales, and of the mails that arrived for them.
        let count, mails: Int
        /// The number of sales with too few or too many mails.
        let wrong: Int
        let perSecond: Double

        init(_ journal: RequestBatch.Journal, outcomesPerSecond: Double) {
            let kind = journal.script.kind
            count = journal.mails.count
            mails = journal.counts.mails
            wrong = journal.mails.count(where: { $0 != kind.mails })
            perSecond = outcomesPerSecond / Double(kind.checkoutSize)
        }
    }
}
