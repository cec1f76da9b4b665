import CarameloContract
import CarameloRuntime

extension BodyChange {
    /// Parses strings of the form `field=value`. Returns `nil` if any string is malformed.
    static func pairs(_ texts: [String], mayBeEmpty: Bool = true) -> [String: String]? {
        var pairs: [String: String] = [:]
        for text in texts {
            guard let sign = text.firstIndex(of: "="), sign > text.startIndex, mayBeEmpty || !text.hasSuffix("=")
            else { return nil }
            pairs[String(text[..<sign])] = String(text[sign...].dropFirst())
        }
        return pairs
    }

    /// Applies the edit to the bodies of several letters. Pass `nil` for a body that is too large to edit.
    /// - Returns: the new body or the error for each letter.
    /// - Throws: `CommandReply` if jq can't be run, can't parse the program, or exceeds a limit.
    func run(on letters: [(body: [UInt8]?, routingKey: String)]) async throws -> [Result<[UInt8], any Error>] {
        var results = letters.map { letter in
            Result<[UInt8], any Error> {
                guard let body = letter.body else { throw TooLarge() }
                return unpack == true ? try Unpacking.unpack(body) : body
            }
        }
        if let program {
            let texts = results.map { result in Result<String, any Error> { try Self.text(of: result.get()) } }
            do throws(JQ.Failure) {
                var made = try await JQ.run(program, on: texts.compactMap { try? $0.get() })[...]
                results = texts.map { text in text.flatMap { _ in made.removeFirst() } }
            } catch {
                throw CommandReply.invalid([Problem(field: "jq", problem: error.description, code: .malformed)])
            }
        }
        return zip(results, letters).map { result, letter in
            Result { try withFields(result.get(), routingKey: letter.routingKey) }
        }
    }

    private struct TooLarge: Error, CustomStringConvertible {
        var description: String { "larger than \(OutgoingMessage.safeSize >> 20) MiB" }
    }

    private static func text(of body: [UInt8]) throws -> String {
        guard let text = String(validating: body[JSON.lengthOfMark(body)...], as: UTF8.self) else {
            throw Unreadable(.notUTF8, "the body is not valid UTF-8")
        }
        return text
    }
}
