import CarameloContract

/// Counts and reports the final result of each row.
struct ImportResults: Sendable {
    var tally = ImportTally()
    var report: ImportReport
    /// The value of `--rejected`.
    let retriesRejected: Bool

    /// Records a checked row.
    /// - Returns: the row if it has no result yet, because it must be sent or awaited.
    mutating func take(_ item: ImportItem) -> ImportRow? {
        tally.rows += 1
        switch item {
        case .row(let row): return counting(row)
        case .stored(let row, let booking): return take(counting(row), booking)
        case .repeated(let row, let firstLine):
            tally.repeated += 1
            report.add(row, "repeated", "the same as line \(firstLine)")
        case .duplicate(let row, let firstLine):
            holdBack(row, row.isExclusive ? "the same passenger as line \(firstLine)" : "equal to line \(firstLine)")
        case .overlapping(let row, let line):
            holdBack(row, "like the passenger in line \(line), whose flight overlaps in time")
        case .similar(let row, let bookings): holdBack(row, Self.resemblance(of: row, to: bookings[0]), bookings[0])
        case .reused(let row, let booking): addReused(row, by: booking)
        case .foreign(let row):
            guard case .exact = row.fileID else {
                holdBack(row, "equal to a request of another publisher")
                break
            }
            addReused(row, by: nil)
        case .unrequested(let row): skip(row, .unknown)
        case .problem(let record, let problem):
            tally.problems += 1
            report.add(record, "problem", problem, advice: ImportAdvice.correct)
        case .leftOut(let record, let bookings):
            tally.stillBooked += 1
            tally.skippedContent.add(record)
            report.addStillBooked(record, bookings[0])
        case .excluded(let record): exclude(record)
        }
        return nil
    }

    /// Records a row whose request has been decided.
    /// - Parameter bookedAt: the time of the request, if an earlier run has sent it.
    mutating func add(_ row: ImportRow, _ booking: StoredRequest, bookedAt: Timestamp?) {
        guard row.wasRequested(as: booking) else { return addReused(row, by: booking) }
        if booking.reason == .alreadySeated {
            return holdBack(row, "like a passenger who has just been given a seat on the flight")
        }
        let changes = row.differences(from: booking)
        if booking.isActive, !changes.isEmpty {
            tally.changed += 1
            return report.addChanged(row, booking, in: changes)
        }
        let isPastSale = row.pastSale != nil && booking.isActive
        tally.add(booking, isPastSale: isPastSale, bookedAt: bookedAt)
        report.add(row, booking, as: isPastSale ? "recorded" : booking.status.rawValue, bookedAt: bookedAt)
    }

    mutating func addValid(_ row: ImportRow) {
        tally.valid += 1
        tally.validSum += row.pastSale?.price.total ?? 0
        report.add(row, "valid")
    }

    mutating func addRecorded(_ row: ImportRow) {
        tally.recorded += 1
        tally.collected += row.pastSale?.price.total ?? 0
        report.add(row, "recorded")
    }

    mutating func addRefused(_ row: ImportRow, _ reply: CommandReply) {
        if reply.code == .requestIDReused { tally.reused += 1 } else { tally.problems += 1 }
        report.addRefused(row, reply)
    }

    mutating func addUnanswered(_ row: ImportRow) {
        tally.unanswered += 1
        report.addUnanswered(row)
    }

    /// Counts the passenger of a row, and reports its doubtful values.
    private mutating func counting(_ row: ImportRow) -> ImportRow {
        tally.add(row)
        if row.hasPossiblyUnknownAge { report.addNewborn(row) }
        if !row.ignored.isEmpty { report.addIgnoredValues(row) }
        return row
    }

    private mutating func take(_ row: ImportRow, _ booking: StoredRequest) -> ImportRow? {
        var row = row
        row.request.requestID = booking.requestID
        let isEqual = row.differences(from: booking).isEmpty
        if isEqual, retriesRejected {
            skip(row, booking.status == .pending ? .pending : booking.status == .cancelled ? .cancelled : .booked)
        } else if isEqual, booking.status == .pending {
            row.pendingSince = booking.storedAt
            return row
        } else {
            add(row, booking, bookedAt: booking.storedAt)
        }
        return nil
    }

    /// - Parameter booking: nil if the login may not see it.
    private mutating func addReused(_ row: ImportRow, by booking: StoredRequest?) {
        tally.reused += 1
        report.addReused(row, by: booking)
    }

    private static func resemblance(of row: ImportRow, to booking: StoredRequest) -> String {
        let like = "like \(booking.isActive ? "" : "the cancelled ")\(booking.shown), which "
        if booking.isErased { return like + "has this booking number, but whose name has been erased" }
        let fields = row.differences(from: booking)
        if fields.isEmpty { return like + "has another request_id or spelling of the destination" }
        let isOverlapping = row.isExclusive && !booking.versions.contains(where: row.identity.ticket.hasSameJourney)
        return like + booking.sentence(differingIn: fields) + (isOverlapping ? " at the same time" : "")
    }

    private mutating func holdBack(_ row: ImportRow, _ reason: String, _ booking: StoredRequest? = nil) {
        tally.duplicates += 1
        report.addDuplicate(row, reason, of: booking)
    }

    private mutating func skip(_ row: ImportRow, _ reason: ImportTally.Skipped) {
        tally.skipped[reason, default: 0] += 1
        report.addSkipped(row, reason)
    }

    private mutating func exclude(_ record: ImportRecord) {
        guard let entry = record.disposition.reportEntry else { return }
        if entry.outcome == "problem" { tally.problems += 1 }
        if !record.disposition.isRow { tally.rows -= 1 }
        tally.skippedContent.add(record)
        report.add(record, entry.outcome, entry.reason, advice: entry.advice)
    }
}
