/// Reads the flag that requests a dry run. A command with this flag must never take effect.
///
/// `preview` and `dry_run` are two names of the flag. Unlike for other fields, every member with either name counts, in
/// any spelling. If the members disagree, true wins.
enum DryRun {
    private static let foldedNames = ["preview", "dry_run"].map(Spellings.folded)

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

    /// Returns a problem for each member that requests a dry run from a command that does not support dry runs.
    /// - Parameter ignored: the command's ``UnknownFields``.
    static func problems(in body: [UInt8], ignored: [String]) -> [Problem] {
        // Checking the ignored names first avoids parsing most bodies again.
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

    /// Whether a value clearly means false. Publishers without Booleans send `0`, `""` or `"false"`.
    private static func isOff(_ value: JSON.Value) -> Bool {
        let plain = value.string.flatMap { JSON.value($0.lowercased()) } ?? value
        return plain.isNull || plain.bool == false || plain.integer == 0 || plain.string == ""
    }
}

extension Route.Kind {
    /// Returns the names of the body's members that have no effect.
    /// - Throws: if the message is a command, and one of these members requests a dry run.
    package func ignoredFields<Message>(
        in body: [UInt8], readAs message: Message, key: String
    ) throws(CommandError) -> [String] {
        let ignored = UnknownFields.names(in: body, readAs: message, key: key)
        let problems = self == .command ? DryRun.problems(in: body, ignored: ignored) : []
        guard problems.isEmpty else { throw .invalid(problems) }
        return ignored
    }
}
