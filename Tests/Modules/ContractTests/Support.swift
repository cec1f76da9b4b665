import CarameloContract
import Testing

/// The bytes of a JSON text.
func body(_ text: String) -> [UInt8] { Array(text.utf8) }

/// Encodes a value as JSON text.
func json<T: Encodable>(_ value: T) -> String { String(decoding: JSON.encode(value), as: UTF8.self) }

/// Returns a valid `booking.request` in which `replaced` overrides members with raw JSON, or omits them for nil.
func requestBody(_ replaced: [String: String?] = [:]) -> [UInt8] {
    var members: [String: String] = [
        "request_id": #""r-1""#, "passenger_name": #""Juan Pérez""#, "passenger_age": "9",
        "email": #""juan@example.com""#, "destination": #""San Andrés""#,
    ]
    for (name, raw) in replaced { members[name] = raw }
    let text = members.sorted { $0.key < $1.key }.map { #""\#($0.key)": \#($0.value)"# }.joined(separator: ", ")
    return body("{\(text)}")
}

/// Parses `requestBody(replaced)`, and requires the request to be valid.
func validRequest(_ replaced: [String: String?] = [:]) throws -> BookingRequest {
    let received = try BookingRequest.read(requestBody(replaced))
    return try #require(received.valid, "\(received.problems)")
}

/// Parses `requestBody(replaced)`, and requires the request to be invalid but to have a valid id.
func invalidRequest(_ replaced: [String: String?] = [:]) throws -> ReceivedRequest {
    let received = try BookingRequest.read(requestBody(replaced))
    try #require(received.valid == nil, "\(replaced)")
    return received
}

/// Returns why a body is unreadable; nil if it is readable.
func reason(_ body: [UInt8]) -> Unreadable.Reason? {
    do {
        _ = try JSON.object(body)
        return nil
    } catch {
        return error.reason
    }
}

/// Returns the invalid fields that `read` reports: nil if it succeeds, and an empty list if the body is unreadable.
func problems<T>(_ read: () throws(CommandError) -> T) -> [String]? {
    do {
        _ = try read()
        return nil
    } catch {
        switch error {
        case .invalid(let problems): return problems.map(\.field)
        case .unreadable: return []
        }
    }
}
