import CarameloContract

/// The purpose of a column: it supplies a field of the request, or determines whether a row is imported.
enum ColumnRole: Hashable, Sendable {
    /// The column supplies a field. The rank orders several columns of one field: first names come before surnames, and
    /// a date of birth takes precedence over an age. A full name has rank 0 and needs no other column.
    case field(ImportField, rank: Int = 0)
    /// The column has a status, such as `paid` or `refunded`, that determines whether the row is imported.
    case status
    /// Any value other than "no" marks the row as cancelled.
    case cancelled
    /// The column has the number of passengers that a row represents.
    case quantity
    case currency
    /// The user has chosen to ignore the column.
    case ignored

    /// The roles that supply no field, but can exclude a row or make it invalid.
    static let filters: [ColumnRole] = [.status, .cancelled, .quantity, .currency]

    var field: ImportField? { if case .field(let field, _) = self { field } else { nil } }
    var rank: Int { if case .field(_, let rank) = self { rank } else { 0 } }

    /// The role's name in `--columns`.
    var name: String {
        switch self {
        case .field(let field, _): field.name
        case .status: "status"
        case .cancelled: "cancelled"
        case .quantity: "quantity"
        case .currency: "currency"
        case .ignored: ""
        }
    }

    /// The description of the role in a list of choices.
    var meaning: String {
        switch self {
        case .field(.passengerName, _): "it is the passenger's name, or a part of it"
        case .field(.writtenAt, _): "it selects the latest comment on each booking; the comment is still dated today"
        case .field(let field, _): "it is \(field.name)"
        case .status: "it is a status that says whether to import a row"
        case .cancelled: "it marks cancellations: a row with any value other than no is left out"
        case .quantity: "it counts passengers: a row with several passengers is invalid"
        case .currency: "it is the currency: a row that is not in \(Installation.currency) is invalid"
        case .ignored: "ignore the column"
        }
    }
}
