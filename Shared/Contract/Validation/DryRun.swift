/// Reads the flag that requests a dry run. A command with this flag must never take effect.
///
/// `preview` and `dry_run` are two names of the flag. Unlike for other fields, every member with either name counts, in
/// any spelling. If the members disagree, true wins.
enum DryRun {
    static let names = ["preview", "dry_run"]
    private static let foldedNames = names.map(Spellings.folded)

    static func isName(_ name: String) -> Bool { foldedNames.contains(Spellings.folded(name)) }

    /// Reads the flag of a command that supports dry runs; nil if the flag is absent or null.
    static func read(_ fields: inout Fields) -> Bool? {
        var result: Bool?
        for (name, value) in members(of: fields.object) where !value.isNull {
            guard let flag = value.bool else {
                fields.report(name, "must be \(Rules.flag.expectation)", .wrongType)
                return nil
            }
            result = flag || result == true
        }
        return result
    }

    /// Refuses a command that has no dry run, but asks for one. Unlike other unknown members, this is checked before
    /// anything is stored or compared, so that the command has no outcome and uses up no id.
    /// - Parameters:
    ///   - unknown: the problems of the object's unknown members.
    ///   - prefix: precedes the names in the refusal, as `requests[0].` does.
    static func refuse(in object: JSON.Object?, unknown: [Problem], prefix: String = "") throws(CommandError) {
        guard let object, !unknown.isEmpty else { return }
        let names = Set(members(of: object).filter { !isOff($0.value) }.map(\.name)).sorted().prefix(2)
        if names.isEmpty { return }
        throw .invalid(names.map { Problem(field: prefix + $0.prefix(64), problem: unsupported, code: .notAllowed) })
    }

    static let unsupported = "is not supported by this message, so nothing was done"

    private static func members(of object: JSON.Object) -> [(name: String, value: JSON.Value)] {
        object.members.compactMap { member in
            guard let name = JSON.Value(bytes: object.bytes, token: member.name).string, isName(name),
                !UnknownFields.isReserved(name)
            else {
                return nil
            }
            return (name, JSON.Value(bytes: object.bytes, token: member.value))
        }
    }

    /// Whether a value clearly means false. Publishers without Booleans send `0`, `""` or `"false"`.
    static func isOff(_ value: JSON.Value) -> Bool {
        let plain = value.string.flatMap { JSON.value($0.lowercased()) } ?? value
        return plain.isNull || plain.bool == false || plain.integer == 0 || plain.string == ""
    }
}
