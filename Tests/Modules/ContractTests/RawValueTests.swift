import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("The library's constants for reasons and codes")
struct RawValueTests {
    private let reasons = [
        RawReason.invalidRequest, RawReason.expired, RawReason.unknownDestination, RawReason.unknownFlight,
        RawReason.flightCancelled, RawReason.wrongDestination, RawReason.flightDeparted, RawReason.flightFull,
        RawReason.saleClosed, RawReason.priceChanged, RawReason.group, RawReason.exchanged, RawReason.requested,
        RawReason.flightRescheduled,
    ]
    private let codes = [
        RawCode.invalidRequest, RawCode.notFound, RawCode.notConfirmed, RawCode.requestIDReused, RawCode.erased,
        RawCode.unknownDestination, RawCode.unknownFlight, RawCode.flightCancelled, RawCode.wrongDestination,
        RawCode.flightDeparted, RawCode.flightFull, RawCode.wrongOrigin, RawCode.saleClosed, RawCode.priceChanged,
        RawCode.tooManyHolds, RawCode.seatsBelowTaken, RawCode.seatsTaken, RawCode.notUnderstood, RawCode.unavailable,
        RawCode.wrongState,
    ]

    @Test("each reason in the schemas has exactly one constant")
    func allReasons() throws {
        #expect(try published("reason").sorted() == reasons.sorted())
    }

    @Test("each code in the schemas has exactly one constant, or is the code of a problem")
    func allCodes() throws {
        #expect(try published("code").sorted() == (codes + Problem.Code.allCases.map(\.rawValue)).sorted())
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
