import CarameloContract

/// A validated row, with the request to send for it.
struct ImportRow: Sendable {
    /// An id that the file supplies.
    enum FileID: Sendable, Equatable {
        /// The value of a column named `request_id`, which belongs to this row alone.
        case exact(String)
        /// Another system's booking number, which companions and further flights may share.
        case number(String)

        var text: String {
            switch self {
            case .exact(let text), .number(let text): text
            }
        }
    }

    let location: RowLocation
    var request: BookingRequest
    var identity: RowIdentity
    var fileID: FileID?
    /// Whether the row is booked although its passenger may already have a booking. That is the case with `--doubles`,
    /// and if `--set` supplies the name, because the rows of different passengers can then be equal.
    var allowsDuplicates = false
    /// The name of the group that is booked all or nothing; nil without `--groups`.
    var groupID: String?
    /// The invalid contact values that were dropped from the request, for the report.
    var ignored: [String] = []
    /// The earlier request for this row, if it was rejected. ``request`` then has the id for a retry.
    var rejection: StoredRequest?
    /// The time at which an earlier run stored the request, if that is still pending. Only its outcome is needed.
    var pendingSince: Timestamp?

    /// With `--history`: the time and price of the confirmation in another system.
    var pastSale: Ticket.Sale? { identity.ticket.sale }

    /// Whether the row needs a seat that its passenger may have only once, whatever the ids and batches.
    var isExclusive: Bool { request.flightID != nil && !allowsDuplicates }

    /// Whether a row without a booking is sent on its own account: `--rejected` sends exactly the rejected rows.
    func isSent(retryingRejected: Bool) -> Bool { (rejection != nil) == retryingRejected }

    func isInGroup(of other: ImportRow) -> Bool {
        groupID != nil && groupID == other.groupID && location.sheet == other.location.sheet
    }
}

/// The result of checking a row, first against the other rows and then against the stored bookings.
indirect enum ImportItem: Sendable {
    /// The row has no booking.
    case row(ImportRow)
    /// An earlier line has the same request with the same `request_id`.
    case repeated(ImportRow, firstLine: Int)
    /// An earlier line is for the same passenger and journey.
    case duplicate(ImportRow, firstLine: Int)
    /// The row's values are invalid, for the given reason.
    case problem(ImportRecord, String)
    /// The row was not validated, because its ``ImportRecord/disposition`` already excludes it.
    case excluded(ImportRecord)

    /// The row's request is stored, or a rejected request has its `request_id`.
    case stored(ImportRow, StoredRequest)
    /// The row's `request_id` belongs to a booking with other values, or to an erased booking.
    case reused(ImportRow, StoredRequest)
    /// The row's id belongs to a booking that the login may not see.
    case foreign(ImportRow)
    /// The row's passenger may have one of these bookings.
    case similar(ImportRow, [StoredRequest])
    /// Another line is sent for the same passenger and address, and their flights overlap in time.
    case overlapping(ImportRow, otherLine: Int)
    /// The row is left out, but its passenger has one of these bookings.
    case leftOut(ImportRecord, [StoredRequest])
    /// `--rejected` does not send the row, because it was never requested.
    case unrequested(ImportRow)
}
