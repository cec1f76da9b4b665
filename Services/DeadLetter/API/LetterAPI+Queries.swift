import CarameloAMQP
import CarameloContract
import CarameloRuntime

extension LetterAPI {
    /// A reply over AMQP omits larger bodies. They have to be exported.
    private static let maxBodySize = 24 << 10

    /// Letters, the latest first.
    /// - Parameter maxBytes: the most bytes of JSON for the letters. The first letter is always included.
    func list(_ request: LetterQuestion, maxBytes: Int = .max) async throws -> LetterPage {
        let limit = request.limit ?? 100
        var lines: [LetterLine] = []
        var size = 0
        var next = request.after
        filling: repeat {
            // Scan few at a time, because bodies that don't fit are fetched in vain.
            let wanted = min(limit - lines.count, 64)
            let scan = try log.withState { [next] in $0.scan(request.selection, back: next, limit: wanted) }
            let ids = try await completeScan(scan)
            let bodies = request.bodies == true ? try await bodies(of: ids, maxSize: Self.maxBodySize) : [:]
            let found = try log.withState { state in state.indices(of: ids).map { (state.letters[$0], state.line($0)) }
            }
            next = scan.next
            for (entry, known) in found {
                var line = known
                line.bytes = bodies[entry.id]
                if maxBytes < .max {
                    // Escapes may make a body several times as large.
                    if JSON.encode(line).count > maxBytes { line.bytes = nil }
                    size += JSON.encode(line).count
                }
                guard size <= maxBytes || lines.isEmpty else {
                    next = entry.position
                    break filling
                }
                lines.append(line)
            }
        } while next != nil && lines.count < limit
        let isCounted = request.after == nil && request.selection.contains == nil
        let total = isCounted ? try log.withState { $0.scan(request.selection).found.count } : nil
        return LetterPage(letters: lines, next: next, total: total)
    }

    /// The groups of letters with the same kind of error.
    func summary(_ request: LetterQuestion) async throws -> LetterSummary {
        let ids = try await letters(request.selection)
        return try log.withState { $0.summary(of: ids, now: .now) }
    }

    /// Everything that is known of a letter.
    /// - Parameter largest: a body with more bytes is left out.
    func show(_ request: LetterQuestion, maxSize: Int = LetterAPI.maxBodySize) async throws -> LetterDetail {
        let (line, history, entry) = try withLetter(of: request) { state, index in
            (state.line(index), state.history(index), state.letters[index])
        }
        let messages = try await fetcher.messages(at: [entry.message, entry.bodyRecord, entry.original])
        guard let message = messages[entry.message], let body = messages[entry.bodyRecord]?.body else {
            throw CommandReply.failed(.notFound, "the letter is missing from the store")
        }
        let problems = BodyCheck.problems(of: body, routingKey: line.routingKey)
        var headers = message.properties
        for (name, value) in message.headers where headers[name] == nil {
            headers[String(name.prefix(100))] = String(value.readable.prefix(500))
        }
        var detail = LetterDetail(
            letter: line, headers: headers, problems: problems, history: history,
            packaging: problems.isEmpty ? nil : BodyCheck.packaging(of: body, routingKey: line.routingKey))
        detail.booking = Self.requestID(in: body)
        if body.count <= maxSize { detail.letter.bytes = body }
        if Int(entry.originalSize) <= maxSize / 2, let first = messages[entry.original]?.body, first != body {
            detail.original = String(validating: first, as: UTF8.self)
        }
        return detail
    }

    /// The `request_id` of a command or event, however it is packed.
    static func requestID(in body: [UInt8]) -> String? {
        let contents = (try? Unpacking.unpack(body)) ?? body
        return try? BookingCancel.read(contents).requestID
    }
}

extension LetterDetail {
    /// A copy that fits into `limit` bytes. It drops the original first, then the body, the headers and old events.
    func fitting(_ limit: Int) -> LetterDetail {
        var detail = self
        if JSON.encode(detail).count > limit { detail.original = nil }
        if JSON.encode(detail).count > limit { detail.letter.bytes = nil }
        if JSON.encode(detail).count > limit { detail.headers = ["…": "too many to show; use export"] }
        if JSON.encode(detail).count > limit { detail.history = Array(detail.history.suffix(10)) }
        return detail
    }
}

extension AMQPValue {
    /// The value for display.
    var readable: String {
        switch self {
        case .bool(let value): "\(value)"
        case .int(let value): "\(value)"
        case .double(let value): "\(value)"
        case .text(let value): value
        case .bytes(let value): "\(value.count) bytes: " + Base64.encode(Array(value.prefix(300)))
        case .timestamp: time?.description ?? ""
        case .decimal(let scale, let value): "\(value)e-\(scale)"
        case .table(let table):
            "{" + table.sorted { $0.key < $1.key }.map { "\($0.key): \($0.value.readable)" }.joined(separator: ", ")
                + "}"
        case .array(let values): "[" + values.map(\.readable).joined(separator: ", ") + "]"
        case .void: "nothing"
        }
    }
}
