import CarameloContract

/// The column `problems`: why a request is invalid.
struct StoredProblems: Codable {
    let problems: [Problem]

    /// The column's value; nil for a valid request.
    static func json(_ problems: [Problem]) -> String? {
        problems.isEmpty ? nil : String(decoding: JSON.encode(Self(problems: problems)), as: UTF8.self)
    }

    static func read(_ json: String) -> [Problem]? { try? JSON.decode(Self.self, from: Array(json.utf8)).problems }
}
