/// Matches the members of an object to the fields of a message.
///
/// A name that differs from a field's only in letter case and separators is that field, unless the field is there as
/// well. Two such names with different values are a conflict: nothing tells which one the sender means.
struct Spellings {
    /// The values of the fields that the object has only in another spelling.
    private(set) var values: [String: JSON.Value] = [:]
    /// The fields that it has in several other spellings, with different values.
    private(set) var conflicts: Set<String> = []
    /// The names that are no field, each once, in the object's order.
    private(set) var unknown: [String] = []

    /// - Parameter fields: the names of the message's fields.
    init(of object: JSON.Object, fields: [String]) {
        var inexactNames: [String] = []
        var valuesByName: [String: JSON.Value] = [:]
        for member in object.members {
            let token = JSON.Value(bytes: object.bytes, token: member.name)
            let name = token.string ?? String(decoding: token.spelling, as: UTF8.self)
            if fields.contains(name) { continue }
            // `DryRun` reads its field itself, under both names and in any spelling.
            if DryRun.isName(name), fields.contains(where: DryRun.isName) { continue }
            let value = JSON.Value(bytes: object.bytes, token: member.value)
            let isFirstOccurrence = valuesByName.updateValue(value, forKey: name) == nil
            if isFirstOccurrence { inexactNames.append(name) }
        }
        // An envelope's names are its own. MassTransit's has a `requestId`.
        guard !inexactNames.isEmpty, !Packaging.isEnvelope(object), !Self.wrapsMessage(object, fields: fields) else {
            unknown = inexactNames
            return
        }
        let absentFields = Dictionary(
            uniqueKeysWithValues: fields.filter { object[$0] == nil }.map { (Self.folded($0), $0) })
        for name in inexactNames {
            guard let field = absentFields[Self.folded(name)], let value = valuesByName[name] else {
                unknown.append(name)
                continue
            }
            if let earlier = values.updateValue(value, forKey: field), earlier.canonical != value.canonical {
                conflicts.insert(field)
            }
        }
    }

    /// One value that stands for a field.
    init(_ value: JSON.Value, as field: String) { values = [field: value] }

    /// Whether an object is an envelope of an unknown kind, such as `{"requestId": …, "payload": {…}}`. It lacks the
    /// message's first field, and an object in it has as many of the fields as it has itself, or more.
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

    /// What all spellings of a name have in common: its bytes without separators, and with A to Z in lower case.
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
