import CarameloChecking
import CarameloRandom
import CarameloSupport
import Foundation

/// A generated test message. Its ids are unique, unless an extreme value has replaced them.
struct ExtremeMessage {
    /// The serial number that makes the ids unique.
    let serial: Int
    var body: String
    /// Whether the fields with extreme values were chosen at random.
    let isRandom: Bool

    /// The first string value of a field at any depth, with its JSON escapes.
    subscript(field: String) -> String? {
        body.range(of: "\"\(field)\":\"").map { String(body[$0.upperBound...].prefix { $0 != "\"" }) }
    }

    /// All string values of a field at any depth.
    func texts(of field: String) -> [String] {
        body.components(separatedBy: "\"\(field)\":\"").dropFirst().map { String($0.prefix { $0 != "\"" }) }
    }

    /// The request ids of the bookings that a trip command or an erasure refers to.
    var tripMembers: [String] {
        let object = try? JSONSerialization.jsonObject(with: Data(body.utf8)) as? [String: Any]
        return object?["request_ids"] as? [String] ?? texts(of: "replaces")
    }

    /// Returns the body with the placeholders replaced by the values of a dead letter.
    func body(about letter: [String: Any]) -> String {
        ExtremeMessages.deadLetterFields.reduce(body) { body, field in
            body.replacingOccurrences(
                of: ExtremeMessages.placeholder(for: field), with: "\(letter[field == "ids" ? "id" : field] ?? "")")
        }
    }

    /// Sets a numeric id, unless that field has the extreme value.
    mutating func set(_ field: String, to number: Int) {
        body = body.replacingOccurrences(of: "\"\(field)\":\(serial),", with: "\"\(field)\":\(number),")
    }
}

/// Generates messages with extreme values from the published schemas and examples.
struct ExtremeMessages {
    private var random: SeededGenerator
    private var serial = 1_000

    /// JSON values at and beyond the limits of numbers, times, dates, strings and paging cursors.
    private static let values: [String] = {
        let integers = [0, -1, 1 << 31, 1 << 32, 1_000_000_000_000_000, 1 << 52, 1 << 62, Int.max - 1, .max, .min].map {
            "\($0)"
        }
        let texts = [
            "", " ", #"\u0000"#, #"\ud800"#, String(repeating: "é", count: 5_000), "0000-01-01", "0001-01-01",
            "9999-12-31",
            "0000-01-01T00:00:00+23:59", "9999-12-31T23:59:59.999-23:59", "9999-12-31T23:59:59Z", "ffffffffffffffff",
            "\(Int.max) x", "\(Int.min) x", "\(1 << 52) x",
        ]
        return integers + (integers + texts).map { "\"\($0)\"" } + [
            "9223372036854775808", "1e308", "0.5", "null", "true", "[]", "{}", "[\(Int.max), \(Int.max)]",
        ]
    }()

    /// Stands for the extreme value in a template.
    private static let valueMarker = "the extreme value"
    /// Stands for the serial number in a template.
    private static let serialMarker = 7_654_321
    /// The fields that identify a dead letter, or a reason, group, replay or action of the dead-letter service.
    static let deadLetterFields = ["id", "ids", "reason", "group", "replay", "action"]

    /// A well-formed id that stands for the value of one of ``deadLetterFields``.
    static func placeholder(for field: String) -> String {
        "abcdefabcdefabc\(deadLetterFields.firstIndex(of: field) ?? 0)"
    }

    init(seed: UInt64) { random = SeededGenerator(seed: seed) }

    /// Returns the messages for a routing key: the unchanged examples, one message for each pair of a field and an
    /// extreme value, and messages with an extreme value in several random fields.
    mutating func messages(for key: String) throws -> [ExtremeMessage] {
        let folder = projectFile("Shared/AsyncAPI")
        let name = schemaName(of: key)
        func read(_ path: String) throws -> [String: Any] {
            try JSONSerialization.jsonObject(with: Data(contentsOf: folder.appending(path: path))) as? [String: Any]
                ?? [:]
        }
        let examples = try FileManager.default.contentsOfDirectory(atPath: folder.path + "/examples").sorted()
            .filter { $0.hasPrefix(name + ".") && !$0.dropFirst(name.count + 1).dropLast(".json".count).contains(".") }
            .map { Self.withMarkedIDs(try read("examples/" + $0), key: key) }
        guard let first = examples.first,
            let properties = try read("schemas/\(name).json")["properties"] as? [String: Any]
        else {
            throw TestFailure("\(key) has no example, or no schema")
        }
        let fields = Set(properties.keys).union(examples.flatMap(\.keys)).sorted()
        // Prefer the largest example: it has the most values, and no empty list that would make the message a no-op.
        let bySize = try examples.map { ($0, try JSONSerialization.data(withJSONObject: $0).count) }
            .sorted { $0.1 > $1.1 }.map(\.0)
        var templates = examples
        for field in fields {
            let example = bySize.first { $0[field] != nil } ?? bySize[0]
            templates += Self.marked(example[field] ?? "").map { example.merging([field: $0]) { $1 } }
        }
        let firstRandom = templates.count
        for _ in fields {
            let several = fields.filter { _ in random.happens(40) }.map { ($0, Self.valueMarker as Any) }
            templates.append((random.one(of: examples) ?? first).merging(several) { $1 })
        }
        return try templates.enumerated().flatMap { index, template in
            let text = String(
                decoding: try JSONSerialization.data(withJSONObject: template, options: .sortedKeys), as: UTF8.self)
            let parts = text.components(separatedBy: "\"\(Self.valueMarker)\"")
                .map { $0.components(separatedBy: "\(Self.serialMarker)") }
            return (parts.count > 1 ? Self.values : [""]).map { value in
                serial += 1
                let body = parts.map { $0.joined(separator: "\(serial)") }.joined(separator: value)
                return ExtremeMessage(serial: serial, body: body, isRandom: index >= firstRandom)
            }
        }
    }

    /// Returns the example with `serialMarker` in its ids, so that its copies are not duplicates of each other.
    /// Previews and dry runs are turned off.
    private static func withMarkedIDs(_ example: [String: Any], key: String) -> [String: Any] {
        var copy = example
        let isRequest = ["booking.request", "booking.group"].contains(key) && example["passenger_name"] != nil
        // Other messages schedule flights to the examples' destinations, which then require a flight.
        if isRequest, !(example["flight_id"] is String) { copy["destination"] = "Santa Marta" }
        for (field, value) in example {
            switch (field, value) {
            // No such hold exists, so the request would be invalid without its expected total.
            case ("hold_id", _) where example["passenger_name"] != nil: copy[field] = nil
            case ("preview", _), ("dry_run", _): copy[field] = false
            // The example's values would cause a refusal, regardless of the extreme value in another field.
            case ("expected_total", _): copy[field] = nil
            case ("arrives_at", _) where key.hasPrefix("flight."): copy[field] = nil
            case ("booking_number", _), ("generation", _), ("checkpoint", _): copy[field] = serialMarker
            case _ where key.hasPrefix("dead-letter.") && deadLetterFields.contains(field):
                copy[field] = value is String ? placeholder(for: field) as Any : [placeholder(for: field)]
            case (_, let text as String):
                let isID =
                    field.hasSuffix("_id") || ["email", "move_to", "replaces"].contains(field)
                    || ["destination.set", "publisher.set"].contains(key)
                if isID { copy[field] = "\(serialMarker)-\(text.trimmingCharacters(in: .whitespaces))" }
            case (_, let ids as [String]) where ["request_ids", "move_to"].contains(field):
                copy[field] = ids.map { "\(serialMarker)-\($0)" }
            case (_, let object as [String: Any]): copy[field] = withMarkedIDs(object, key: key)
            case (_, let list as [[String: Any]]): copy[field] = list.map { withMarkedIDs($0, key: key) }
            default: break
            }
        }
        return copy
    }

    /// Returns variants of `value` in which `valueMarker` replaces either the whole value or one nested value. Of an
    /// array, only the first element is varied.
    private static func marked(_ value: Any) -> [Any] {
        var copies: [Any] = [valueMarker]
        if let object = value as? [String: Any] {
            for (name, member) in object.sorted(by: { $0.key < $1.key }) {
                copies += marked(member).map { object.merging([name: $0]) { $1 } }
            }
        } else if let list = value as? [Any], let first = list.first {
            copies += marked(first).map { [$0] + list.dropFirst() }
        }
        return copies
    }
}
