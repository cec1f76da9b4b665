/// Finds the fields of a message that the sender has spelled differently, such as `hasPet` for `has_pet`.
///
/// A member counts as a field if their names differ only in letter case and separators, and the object does not also
/// have the exact name. If two such members have different values, the field is in conflict, because the sender's
/// intent is unknown.
struct Spellings {
    /// The values of the fields that appear only in an alternative spelling, keyed by the field's exact name.
    private(set) var values: [String: JSON.Value] = [:]
    /// The fields that appear in several alternative spellings with different values.
    private(set) var conflicts: Set<String> = []
    /// The names of the members that match no field and that the sender may expect to have an effect, without
    /// repetitions, in the order of the object.
    private(set) var unknown: [String] = []
    /// The names of the message's fields.
    let fields: [String]
    private let object: JSON.Object

    init(of object: JSON.Object, fields: [String]) {
        self.object = object
        self.fields = fields
        var inexactNames: [String] = []
        var valuesByName: [String: JSON.Value] = [:]
        // A member that is null, or that declines a dry run, asks for nothing.
        var instructions: Set<String> = []
        for member in object.members {
            let token = JSON.Value(bytes: object.bytes, token: member.name)
            let name = token.string ?? String(decoding: token.spelling, as: UTF8.self)
            if fields.contains(name) || UnknownFields.isReserved(name) { continue }
            // `DryRun` reads its field itself, under both names and in any spelling.
            if DryRun.isName(name), fields.contains(where: DryRun.isName) { continue }
            let value = JSON.Value(bytes: object.bytes, token: member.value)
            let isFirstOccurrence = valuesByName.updateValue(value, forKey: name) == nil
            if isFirstOccurrence { inexactNames.append(name) }
            if !value.isNull, !DryRun.isName(name) || !DryRun.isOff(value) { instructions.insert(name) }
        }
        // The members of an envelope must not be taken for fields of the message. For example, MassTransit's envelope
        // has its own `requestId`.
        guard !inexactNames.isEmpty, !Packaging.isEnvelope(object), !Self.wrapsMessage(object, fields: fields) else {
            unknown = inexactNames.filter(instructions.contains)
            return
        }
        let absentFields = Dictionary(
            uniqueKeysWithValues: fields.filter { object[$0] == nil }.map { (Self.folded($0), $0) })
        for name in inexactNames {
            guard let field = absentFields[Self.folded(name)], let value = valuesByName[name] else {
                if instructions.contains(name) { unknown.append(name) }
                continue
            }
            if let earlier = values.updateValue(value, forKey: field), earlier.canonical != value.canonical {
                conflicts.insert(field)
            }
        }
    }

    /// The unknown member that seems to contain the message, such as Debezium's `payload`; nil if there is none, or if
    /// the object itself has the message's first field.
    var envelope: String? {
        guard let first = fields.first, object[first] == nil, values[first] == nil else { return nil }
        let foldedFields = Set(fields.map(Self.folded))
        func hasField(_ value: JSON.Value, depth: Int) -> Bool {
            guard depth > 0, let inner = value.object ?? value.string.flatMap(JSON.value)?.object else { return false }
            return inner.names.contains { foldedFields.contains(Self.folded($0)) }
                || inner.members.contains {
                    hasField(JSON.Value(bytes: inner.bytes, token: $0.value), depth: depth - 1)
                }
        }
        return unknown.prefix(UnknownFields.maxNames).first { name in
            object[name].map { hasField($0, depth: 2) } ?? false
        }
    }

    /// Whether an object looks like an envelope of an unknown kind, such as `{"requestId": …, "payload": {…}}`.
    ///
    /// Two conditions must hold. The object lacks the exact name of the message's first field, and one of its unknown
    /// members is an object with at least as many of the message's fields as the outer object.
    private static func wrapsMessage(_ object: JSON.Object, fields: [String]) -> Bool {
        guard let first = fields.first, object[first] == nil else { return false }
        let foldedFields = Set(fields.map(folded))
        func count(in object: JSON.Object) -> Int { foldedFields.intersection(object.names.map(folded)).count }
        let outerCount = count(in: object)
        return object.members.contains { member in
            let name = JSON.Value(bytes: object.bytes, token: member.name).string ?? ""
            guard !foldedFields.contains(folded(name)) else { return false }
            return JSON.Value(bytes: object.bytes, token: member.value).object.map { count(in: $0) >= outerCount }
                ?? false
        }
    }

    /// Returns the form that all spellings of a name share: its bytes without separators, with ASCII letters in lower
    /// case.
    static func folded(_ name: String) -> [UInt8] {
        name.utf8.compactMap { byte in
            switch byte {
            case UInt8(ascii: "_"), UInt8(ascii: "-"), UInt8(ascii: "."), UInt8(ascii: " "): nil
            case UInt8(ascii: "A")...UInt8(ascii: "Z"): byte | 0x20
            default: byte
            }
        }
    }
}
