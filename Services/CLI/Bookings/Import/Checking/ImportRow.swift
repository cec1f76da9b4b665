import CarameloContract

/// A validated row, with the request to send for it.
struct ImportRow: Sendable {
    let location: RowLocation
    var request: BookingRequest
    /// Whether the id comes from the file. Otherwise it is a hash of the row.
    var hasOwnID: Bool
    /// Whether the file has a date of birth instead of an age.
    var hasBirthDate = false
    /// With `--history`: the time and price of the confirmation in another system.
    var pastSale: PastSale?
    /// The name of the group that is booked all or nothing; nil without `--groups`.
    var groupID: String?
    /// The invalid contact values that were dropped from the request, for the report.
    var ignored: [String] = []

    /// The source of a generated id; nil if the id comes from the file.
    var identity: RowIdentity?
    /// For an id from the file: the ids under which an earlier import may have stored the row in another spelling, in
    /// order of preference.
    var possibleIDs: [String] = []
    /// Whether an earlier import has stored the request, so that only its outcome is needed.
    var isStored = false

    /// The same row with a generated id.
    func renamed(_ requestID: String) -> ImportRow {
        var row = self
        row.request.requestID = requestID
        row.hasOwnID = false
        row.isStored = false
        return row
    }

    func isInGroup(of other: ImportRow) -> Bool {
        groupID != nil && groupID == other.groupID && location.sheet == other.location.sheet
    }
}

/// The result of checking a row.
enum ImportItem: Sendable {
    case row(ImportRow)
    /// An earlier line has the same request with the same id.
    case repeated(ImportRow, firstLine: Int)
    /// An earlier line has the same values, and neither line has an id. The row may be a second booking or an
    /// accidental duplicate.
    case duplicate(ImportRow, firstLine: Int)
    /// The row's values are invalid, for the given reason.
    case problem(ImportRecord, String)
    /// The row was not validated, because its ``ImportRecord/disposition`` already excludes it.
    case excluded(ImportRecord)

    /// The row, if it is valid and has an id that no earlier line has.
    var validRow: ImportRow? {
        switch self {
        case .row(let row), .duplicate(let row, _): row
        case .repeated, .problem, .excluded: nil
        }
    }
}
