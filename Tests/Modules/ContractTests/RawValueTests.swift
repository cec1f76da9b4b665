import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("The library's constants for reasons and codes")
struct RawValueTests {
    @Test("each reason in the schemas has a constant")
    func allReasons() throws {
        let files = ["Events/BookingOutcome+Reason.swift", "Events/BookingChanged.swift"]
        #expect(try published("reason") == constants(in: files))
    }

    @Test("each code in the schemas has a constant")
    func allCodes() throws {
        #expect(
            try published("code") == constants(in: ["Commands/CommandReply+Code.swift", "Validation/Problems.swift"]))
    }

    /// The values of the public constants in source files, because a struct's constants cannot be enumerated.
    private func constants(in files: [String]) throws -> Set<String> {
        let sources = try files.map { try String(contentsOf: projectFile("Shared/Contract/" + $0), encoding: .utf8) }
        return Set(sources.joined().matches(of: /public static let \w+: Self = "(\w+)"/).map { String($0.1) })
    }

    /// The values that any schema lists for a field.
    private func published(_ field: String) throws -> Set<String> {
        let files = try FileManager.default.contentsOfDirectory(
            at: projectFile("Shared/AsyncAPI/schemas"), includingPropertiesForKeys: nil)
        let schemas = try files.map { try JSONSerialization.jsonObject(with: Data(contentsOf: $0)) }
        return Set(values(of: field, in: schemas))
    }

    private func values(of field: String, in node: Any) -> [String] {
        if let list = node as? [Any] { return list.flatMap { values(of: field, in: $0) } }
        guard let object = node as? [String: Any] else { return [] }
        let schema = object[field] as? [String: Any] ?? [:]
        let listed = schema["enum"] as? [String] ?? [schema["const"] as? String].compactMap(\.self)
        return listed + object.values.flatMap { values(of: field, in: $0) }
    }
}
