/// The rule for dry runs: `preview` and `dry_run` are one field, and a command that sets it never takes effect.
///
/// Unlike other fields, every member with either name counts, in any spelling. If they disagree, true wins.
enum DryRun {
    private static let foldedNames = ["preview", "dry_run"].map(Spellings.folded)

    static func isName(_ name: String) -> Bool { foldedNames.contains(Spellings.folded(name)) }

    /// Reads the field of a command that has a preview; nil if the field is absent or null.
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

    /// The problems of a command that asks for a dry run but has no preview; empty for any other command.
    /// - Parameter ignored: the command's ``UnknownFields``.
    static func problems(in body: [UInt8], ignored: [String]) -> [Problem] {
        // This check saves parsing most bodies again.
        let mayRequestDryRun = ignored.contains { isName($0.split(separator: "]").last.map(String.init) ?? "") }
        guard mayRequestDryRun, let object = try? JSON.parse(body) else { return [] }
        var found = members(of: object)
        let requests = Fields(object, named: BookingGroup.fieldNames)["requests"]?.array ?? []
        for (index, request) in requests.enumerated() {
            found += (request.object.map(members) ?? []).map { ("requests[\(index)].\($0.name)", $0.value) }
        }
        let unknown = Set(ignored)
        let names = found.filter { unknown.contains($0.name) && !isOff($0.value) }.map(\.name)
        return UnknownFields.listed(names).map {
            Problem(field: $0, problem: "is not supported by this command, so nothing was done", code: .notAllowed)
        }
    }

    private static func members(of object: JSON.Object) -> [(name: String, value: JSON.Value)] {
        object.members.compactMap { member in
            guard let name = JSON.Value(bytes: object.bytes, token: member.name).string, isName(name) else {
                return nil
            }
            return (name, JSON.Value(bytes: object.bytes, token: member.value))
        }
    }

    /// Whether a value can't be meant as true. Publishers without booleans send `0`, `""` or `"false"`.
    private static func isOff(_ value: JSON.Value) -> Bool {
        let plain = value.string.flatMap { JSON.value($0.lowercased()) } ?? value
        return plain.isNull || plain.bool == false || plain.integer == 0 || plain.string == ""
    }
}

extension Route.Kind {
    /// The names in a body that have no effect.
    /// - Throws: if one of these names asks for a dry run of a command.
    package func ignoredFields<Message>(
        in body: [UInt8], readAs message: Message, key: String
    ) throws(CommandError) -> [String] {
        let ignored = UnknownFields.names(in: body, readAs: message, key: key)
        let problems = self == .command ? DryRun.problems(in: body, ignored: ignored) : []
        guard problems.isEmpty else { throw .invalid(problems) }
        return ignored
    }
}
