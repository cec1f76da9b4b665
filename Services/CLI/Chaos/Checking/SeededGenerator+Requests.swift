import CarameloModel
import CarameloRandom
import Foundation

/// Generates random valid and invalid requests.
extension SeededGenerator {
    /// Generates a valid request, with a random choice among equivalent spellings of its fields.
    package mutating func request(
        _ id: String, name: String, email: String, to destination: String, on flight: String?
    ) -> SentRequest {
        var fields: [String: Value] = [
            "passenger_name": .text("Ñandú O'Brien \"\(name)\""), "passenger_age": .integer(number(0...30)),
            "email": .text(email), "destination": .text(destination), "has_pet": .flag(happens(30)),
            "has_promotion": .flag(happens(30)),
        ]
        if let flight { fields["flight_id"] = .text(flight) }
        if happens(10) { fields["expires_at"] = .text("2099-01-01T00:00:00.5-05:00") }
        return respelled(SentRequest(id: id, fields: fields))
    }

    /// Generates a record of a booking that a previous system sold.
    /// - Parameter days: the range for the booking's age in days.
    package mutating func record(
        _ id: String, email: String, to destination: String, days: ClosedRange<Int> = 0...900
    ) -> SentRecord {
        var request = request(id, name: id, email: email, to: destination, on: nil)
        request.fields["expires_at"] = nil
        let hasPet = request.fields["has_pet"] == .flag(true)
        let fare = Fare(base: number(0...60_000_000), tax: number(0...5_000_000), petTax: number(0...9_000_000))
        var amounts = fare.amounts(hasPet: hasPet, hasPromotion: false)
        // A previous system may have granted any discount.
        amounts.discount = number(0...amounts.base)
        amounts.total -= amounts.discount
        // Times are relative to midnight, so that a seed gives the same times throughout the day.
        let today = Int(Date().timeIntervalSince1970) / 86_400
        let time = Date(timeIntervalSince1970: Double(86_400 * (today - number(days)) - number(60...86_000)))
        return SentRecord(request, confirmedAt: time.formatted(.iso8601), amounts)
    }

    /// Returns an equivalent request with differently spelled fields. An invalid value may become a different invalid
    /// value.
    package mutating func respelled(_ request: SentRequest) -> SentRequest {
        var fields = request.fields
        if case .text(let email)? = fields["email"], happens(15) {
            fields["email"] = .text(happens(50) ? email.uppercased() : " \(email)\t")
        }
        if case .integer(let age)? = fields["passenger_age"], happens(15) {
            fields["passenger_age"] = .decimal(Double(age))
        }
        if case .text(let name)? = fields["destination"], happens(15) {
            fields["destination"] = .text(name.decomposedStringWithCanonicalMapping)
        }
        if fields["has_pet"] == .flag(false), happens(30) { fields["has_pet"] = happens(50) ? nil : .null }
        if fields["expires_at"] == nil, happens(10) { fields["expires_at"] = .null }
        if happens(10) { fields["x_note"] = .text("\u{1F36C} \\ \n") }
        if happens(5) { fields["note"] = .null }
        return SentRequest(id: request.id, fields: fields)
    }

    /// Gives a request one to three invalid or unknown fields.
    package mutating func invalidated(_ request: SentRequest) -> SentRequest {
        let invalidFields: [(String, Value)] = [
            ("passenger_age", .integer(131)), ("passenger_age", .text("9")), ("passenger_age", .flag(true)),
            ("passenger_age", .decimal(9.5)), ("passenger_name", .text("")), ("passenger_name", .null),
            ("passenger_name", .text(String(repeating: "é", count: 201))), ("passenger_name", .text("a\0b")),
            ("email", .text("nobody")), ("email", .text("a@b@c")),
            ("email", .text(String(repeating: "x", count: 250) + "@y.co")), ("destination", .text("")),
            ("destination", .text(String(repeating: "z", count: 101))), ("destination", .integer(3)),
            ("has_pet", .text("yes")), ("has_promotion", .integer(0)), ("flight_id", .text("")),
            ("expires_at", .text("2026-02-30T00:00:00Z")), ("expires_at", .text("soon")),
            ("pet", .flag(true)), ("seat", .text("12A")),
        ]
        var request = request
        for _ in 0..<number(1...3) {
            if let (field, value) = one(of: invalidFields) { request.fields[field] = value }
        }
        return request
    }

    /// Generates a body that no service can read, or that has no usable request id.
    /// - Parameter mark: a text that makes the body unique. It must contain a space.
    package mutating func unreadableBody(_ mark: String) -> [UInt8] {
        let texts = [
            "not json \(mark)", "[\"\(mark)\"]", "{\"mark\": \"\(mark)\"}", "{\"request_id\": \"\(mark)\"}",
            "{\"request_id\": 7, \"mark\": \"\(mark)\"}", "{\"request_id\": \"r\", \"mark\": \"\(mark)\"",
        ]
        return one(of: texts.map { Array($0.utf8) } + [[0xff, 0xfe] + Array(mark.utf8)]) ?? []
    }
}
