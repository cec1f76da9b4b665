import CarameloContract
import Testing

@testable import CarameloBookings

@Suite("The comparison of a row with stored bookings") struct RowComparisonTests {
    /// Ana's row, with the id `K1` in a column if one is named.
    private static func row(idColumn: String? = nil, _ options: String...) async throws -> ImportRow {
        let (heading, cell) = idColumn.map { (";\($0)", ";K1") } ?? ("", "")
        let mapping = idColumn == "Localizador" ? ["--columns", "Localizador=request_id"] : []
        let text = "\(SampleList.header);Vuelo\(heading)\n\(SampleList.ana);F1\(cell)\n"
        return try await SampleList(Array(text.utf8), mapping + options).rows[0]
    }

    private static func booking(
        _ id: String, of row: ImportRow, _ status: BookingLine.Status = .confirmed, number: Int = 1,
        _ edit: (inout Ticket) -> Void = { _ in }
    ) -> StoredRequest {
        var ticket = row.identity.ticket
        edit(&ticket)
        return StoredRequest(requestID: id, number: number, status: status, storedAt: .now, ticket: ticket)
    }

    /// Answers the lookups of a comparison with the bookings that have the requested ids.
    private static func compare(
        _ row: ImportRow, with bookings: [StoredRequest], replacements: [String: StoredRequest]? = nil
    ) -> ImportItem {
        var comparison = RowComparison(row, ImportLookup())
        var ids = RequestIDs.first(of: row)
        while true {
            var result = AlikeAnswer.Result()
            result.named = bookings.filter { ids.contains($0.requestID) }
            (result.similar, result.replacements) = ([], replacements)
            comparison.add(result, for: ids)
            switch comparison.verdict(duplicating: nil, BookingSet()) {
            case .item(let item): return item
            case .incomplete(let further): ids = further
            }
        }
    }

    private static func tally(of item: ImportItem) -> (tally: ImportTally, sent: ImportRow?) {
        var results = ImportResults(report: ImportReport(isJSON: false), retriesRejected: false)
        let sent = results.take(item)
        return (results.tally, sent)
    }

    private static func erase(_ ticket: inout Ticket) { (ticket.name, ticket.email) = (nil, nil) }

    @Test("an erased booking belongs only to the row from which its id was derived")
    func erased() async throws {
        let numbered = try await Self.row(idColumn: "Localizador")
        for id in [
            numbered.identity.id, ImportHash.retryID(after: numbered.identity.id), numbered.companionID(of: "K1"),
        ] {
            var stored = [Self.booking(id, of: numbered, .confirmed, number: 1, Self.erase)]
            if id.hasPrefix("retry-") { stored.append(Self.booking(numbered.identity.id, of: numbered, .rejected)) }
            #expect(Self.tally(of: Self.compare(numbered, with: stored)).tally.confirmed == 1, "\(id)")
        }
        let stranger = [Self.booking("K1", of: numbered, .confirmed, number: 1, Self.erase)]
        #expect(Self.tally(of: Self.compare(numbered, with: stranger)).tally.duplicates == 1)
        let exact = try await Self.row(idColumn: "request_id")
        #expect(Self.tally(of: Self.compare(exact, with: stranger)).tally.reused == 1)
        let forced = try await Self.row(idColumn: "Localizador", "--doubles")
        #expect(
            Self.tally(of: Self.compare(forced, with: stranger)).sent?.request.requestID == forced.companionID(of: "K1")
        )
        var older = numbered
        older.identity.ticket.age = 60
        #expect(Self.tally(of: Self.compare(older, with: stranger)).sent != nil)
    }

    @Test("an exchanged booking counts as its replacement", arguments: [nil, "Localizador", "request_id"])
    func exchanged(idColumn: String?) async throws {
        let row = try await Self.row(idColumn: idColumn)
        let id = row.request.requestID
        func result(_ status: BookingLine.Status, on flight: String) -> ImportTally {
            let replacement = Self.booking("new", of: row, status, number: 2) { $0.flight = flight }
            let item = Self.compare(row, with: [Self.booking(id, of: row, .cancelled)], replacements: [id: replacement])
            return Self.tally(of: item).tally
        }
        #expect(result(.confirmed, on: "F1").confirmed == 1)
        #expect(result(.confirmed, on: "F2").changed == 1)
        #expect(result(.cancelled, on: "F2").cancelled == 1)
    }

    @Test("a row asks for unless_seated, and needs no --rejected after that rejection", arguments: [nil, "request_id"])
    func alreadySeated(idColumn: String?) async throws {
        let (row, forced) = (
            try await Self.row(idColumn: idColumn), try await Self.row(idColumn: idColumn, "--doubles")
        )
        #expect(row.request.unlessSeated == true && forced.request.unlessSeated == nil)
        var rejected = Self.booking(row.request.requestID, of: row, .rejected)
        for reason in [BookingOutcome.Reason.flightFull, .alreadySeated] {
            rejected.reason = reason
            let retry = try #require(Self.tally(of: Self.compare(forced, with: [rejected])).sent)
            #expect(retry.request.requestID == ImportHash.retryID(after: rejected.requestID))
            #expect(retry.isSent(retryingRejected: false) == (reason == .alreadySeated))
        }
        var results = ImportResults(report: ImportReport(isJSON: false), retriesRejected: false)
        results.add(row, rejected, bookedAt: nil)
        #expect(results.tally.duplicates == 1 && results.tally.rejections == 0)
    }
}
