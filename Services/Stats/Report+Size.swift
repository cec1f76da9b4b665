import CarameloContract

extension Report {
    /// The maximum number of publishers in a reply. Their lines take up to 7 KiB.
    static let maxPublishersInReply = 50

    /// Keeps only the publishers with the most bookings. Keeps fewer than the maximum if that makes the reply fit into
    /// a message.
    mutating func limitPublishers() {
        guard let all = publishers else { return }
        var lines = Array(all.prefix(Self.maxPublishersInReply))
        publishers = lines
        var excess = JSON.encode(self).count - Contract.maximumBodySize
        while excess > 0, let line = lines.popLast() { excess -= JSON.encode(line).count }
        // The destinations are not limited. If they alone make the reply too large, removing publishers does not help.
        if excess <= 0 { publishers = lines.isEmpty ? nil : lines }
    }
}
