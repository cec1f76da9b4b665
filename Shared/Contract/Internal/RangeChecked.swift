/// An internal message that is decoded with `Codable` instead of a table of fields. Its numbers are checked against
/// their limits when it is decoded, so that sums of them cannot overflow.
protocol RangeChecked: Decodable {
    var isInRange: Bool { get }
}

extension RangeChecked {
    static func decodeInRange(_ body: [UInt8]) throws(Unreadable) -> Self {
        try decodeInRange(body, limit: Contract.maximumBodySize)
    }

    static func decodeInRange(_ body: [UInt8], limit: Int) throws(Unreadable) -> Self {
        let message = try JSON.decode(Self.self, from: body, limit: limit)
        guard message.isInRange else { throw Unreadable(.unexpectedFields, "a number is out of range") }
        return message
    }
}

extension Int {
    /// Whether the number is valid as a count, a booking number or a position in a list.
    var isPosition: Bool { (0...Contract.maxPosition).contains(self) }
}

extension QuoteFared: RangeChecked {
    var isInRange: Bool { [baseFare, tax, petTax].allSatisfy(Contract.amounts.contains) }
}

extension AlikeQuery: RangeChecked {
    var isInRange: Bool {
        rows.count <= Self.maxRows
            && rows.allSatisfy { row in
                let ticket = row.ticket
                let texts = [ticket.name, ticket.email, ticket.destination, ticket.flight].compactMap(\.self) + row.ids
                let amounts = ticket.sale.map { [$0.fare, $0.discount, $0.tax, $0.petTax] } ?? []
                return [ticket.age ?? 0, row.rank].allSatisfy(\.isPosition) && row.ids.count <= Self.maxIDsPerRow
                    && texts.allSatisfy { Text.fits($0, 1...1_000) } && amounts.allSatisfy(Contract.amounts.contains)
            }
    }
}

extension CustomerForgotten: RangeChecked {
    var isInRange: Bool { [bookings, firstBooking ?? 0, purged ?? 0].allSatisfy(\.isPosition) }
}

extension ErasureCompleted: RangeChecked {
    var isInRange: Bool {
        [purged, firstBooking ?? 0].allSatisfy(\.isPosition) && erasure.utf8.count == 32
            && erasure.utf8.allSatisfy("0123456789abcdef".utf8.contains)
    }
}

extension FiguresCheckpoint: RangeChecked {
    var isInRange: Bool {
        [checkpoint, lastBooking, candyMaxAge ?? 0].allSatisfy(\.isPosition) && chunks.allSatisfy(\.isInRange)
            && (gaps ?? []).allSatisfy(\.isInRange)
    }
}

extension SettledChunk {
    fileprivate var isInRange: Bool {
        [chunk, prices].allSatisfy(\.isPosition)
            && ([confirmed, rejected, cancelled] + ages).allSatisfy((0...Self.size).contains)
    }
}

extension RebuildBookings: RangeChecked {
    var isInRange: Bool {
        [generation, part, skipped ?? 0].allSatisfy(\.isPosition) && outcomes.allSatisfy(\.isInRange)
    }
}

extension RebuildCandies: RangeChecked {
    var isInRange: Bool {
        [generation, part, skipped ?? 0].allSatisfy(\.isPosition) && candies.allSatisfy(\.isInRange)
    }
}
