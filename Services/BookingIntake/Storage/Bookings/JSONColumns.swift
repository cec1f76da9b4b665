import CarameloContract
import CarameloPostgres

/// The column `confirmed_as`: a booking's details before its first change. They keep the bytes of its confirmation
/// the same if that is published again.
struct ConfirmedAs: Decodable {
    let passengerName: String?
    let email: String?
    let flightID: String?
    let language: String?

    private enum CodingKeys: String, CodingKey {
        case passengerName = "passenger_name"
        case email, language
        case flightID = "flight_id"
    }

    /// The column's new value in an UPDATE that changes one of these details.
    static let preserved: PostgresStatement = """
        coalesce(confirmed_as,
            jsonb_build_object('passenger_name', passenger_name, 'email', email, 'flight_id', flight_id, 'language', language))
        """

    init?(json: String) {
        guard let decoded = try? JSON.decode(Self.self, from: Array(json.utf8)) else { return nil }
        self = decoded
    }
}

/// The column `problems`: why a request is invalid.
struct StoredProblems: Codable {
    let problems: [Problem]

    /// The column's value; nil for a valid request.
    static func json(_ problems: [Problem]) -> String? {
        problems.isEmpty ? nil : String(decoding: JSON.encode(Self(problems: problems)), as: UTF8.self)
    }

    static func read(_ json: String) -> [Problem]? { try? JSON.decode(Self.self, from: Array(json.utf8)).problems }
}
