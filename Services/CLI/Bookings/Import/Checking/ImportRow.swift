import CarameloContract

/// A row that can be sent.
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
    /// The unusable contact values, without which the row is sent.
    var ignored: [String] = []

    /// The same row with a generated id.
    func renamed(_ requestID: String) -> ImportRow {
        var row = self
        row.request.requestID = requestID
        row.hasOwnID = false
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
    /// An earlier line is equal, and neither has an id. It may be a second booking or an accidental duplicate.
    case duplicate(ImportRow, firstLine: Int)
    /// Its values can't be sent.
    case problem(ImportRecord, String)
    /// Its record's verdict keeps it from being sent.
    case excluded(ImportRecord)
}
