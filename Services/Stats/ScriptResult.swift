import CarameloRedis

/// The named values that a Lua script returns. Reading a value throws if it is missing or has another type.
struct ScriptResult {
    struct Malformed: Error, CustomStringConvertible {
        let expected: String
        var description: String { "the result of a Redis script lacks \(expected)" }
    }

    private(set) var members: [(name: String, value: RedisReply)] = []

    /// - Parameter reply: a list in which each name precedes its value.
    init(_ reply: RedisReply) throws {
        guard var rest = reply.elements?[...] else { throw Malformed(expected: "a list") }
        while let first = rest.popFirst() {
            guard let name = first.string, let value = rest.popFirst() else {
                throw Malformed(expected: "a name or value")
            }
            members.append((name, value))
        }
    }

    func int(_ name: String) throws -> Int { try value(name, \.int) }
    func bool(_ name: String) throws -> Bool { try int(name) != 0 }
    func string(_ name: String) throws -> String { try value(name, \.string) }
    func list(_ name: String) throws -> [RedisReply] { try value(name, \.elements) }
    func nested(_ name: String) throws -> ScriptResult { try value(name, ScriptResult.init) }
    func isNull(_ name: String) throws -> Bool { try value(name) { $0 == .null } }

    private func value<Value>(_ name: String, _ convert: (RedisReply) throws -> Value?) throws -> Value {
        guard let member = members.first(where: { $0.name == name }), let value = try convert(member.value) else {
            throw Malformed(expected: "a valid '\(name)'")
        }
        return value
    }
}
