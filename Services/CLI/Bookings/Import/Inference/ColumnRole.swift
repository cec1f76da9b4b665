import CarameloContract

/// What a column is used for.
enum ColumnRole: Hashable, Sendable {
    /// The rank orders several columns of one field: first names come before surnames, and a date of birth wins over
    /// an age. A full name has rank 0 and needs no other column.
    case field(ImportField, rank: Int = 0)
    /// Its words say whether a row is a booking.
    case status
    /// Any value but no says that a row is no booking.
    case cancelled
    /// How many passengers a row stands for.
    case quantity
    case currency
    /// The user has said that it decides nothing.
    case ignored

    /// The roles that `--columns` names besides the fields.
    static let filters: [ColumnRole] = [.status, .cancelled, .quantity, .currency]

    var field: ImportField? { if case .field(let field, _) = self { field } else { nil } }
    var rank: Int { if case .field(_, let rank) = self { rank } else { 0 } }

    /// Its name in `--columns`.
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

    /// What it means to give a column this role.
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
