import CarameloClient
import CarameloContract
import CarameloHarness
import CarameloModel
import Foundation

/// Simulates an operator during a run, who lists dead letters, discards one, and undoes the discard. Every listed
/// letter and every acknowledged discard must still be stored at the end.
actor DeadLetterLoad {
    private let client: BookingClient
    /// The ids of the letters that have appeared in a list.
    private(set) var listed: Set<String> = []
    /// The number of acknowledged discards of each letter.
    private(set) var discards: [String: Int] = [:]
    /// The id of the letter whose discard has not been undone yet.
    private var discarded: String?

    init(_ client: BookingClient) { self.client = client }

    /// Alternately discards a letter and undoes the discard, until the task is cancelled.
    func run(every pause: Duration) async {
        while !Task.isCancelled {
            try? await step()
            try? await Task.sleep(for: pause)
        }
    }

    private func step() async throws {
        if discarded != nil { return try await undoDiscard() }
        guard let letter = try await page(after: nil).letters.randomElement() else { return }
        discarded = letter.id
        var query = LetterQuestion()
        query.selection.ids = [letter.id]
        query.by = "chaos"
        query.why = "a test"
        if try await ask("discard", query)["action"] != nil { discards[letter.id, default: 0] += 1 }
    }

    /// Reopens the discarded letter. A reply that the letter is not discarded, or does not exist, also completes the
    /// step.
    private func undoDiscard() async throws {
        var query = LetterQuestion()
        query.id = discarded
        query.by = "chaos"
        let reply = try await ask("undo", query)
        let isNotDiscarded = ["wrong_state", "not_found"].contains(reply["code"] as? String)
        if reply["action"] != nil || isNotDiscarded { discarded = nil }
    }

    private func page(after cursor: Int?) async throws -> LetterPage {
        var query = LetterQuestion()
        query.limit = 1_000
        query.after = cursor
        guard
            case .answered(let page) = try await client.ask(
                "dead-letter.list", query, as: LetterPage.self, timeout: .seconds(10))
        else { throw TestFailure("the dead letters could not be listed") }
        listed.formUnion(page.letters.map(\.id))
        return page
    }

    private func ask(_ operation: String, _ query: LetterQuestion) async throws -> [String: Any] {
        let reply = try await client.ask("dead-letter." + operation, JSON.encode(query), timeout: .seconds(10))
        return try JSONSerialization.jsonObject(with: Data(reply)) as? [String: Any] ?? [:]
    }

    /// Undoes the last discard, and reports the letters and history entries that were lost. All faults must have been
    /// repaired.
    func check() async throws -> [Difference] {
        let end = ContinuousClock.now + .seconds(120)
        while discarded != nil {
            guard .now < end else { throw TestFailure("a discarded letter can't be opened again") }
            try? await undoDiscard()
            if discarded != nil { try await Task.sleep(for: .seconds(1)) }
        }
        let before = listed
        listed = []
        var cursor: Int?
        repeat { cursor = try await page(after: cursor).next } while cursor != nil
        var differences = before.subtracting(listed).map { Difference($0, "was listed, but has disappeared", .lost) }
        for (letter, count) in discards where listed.contains(letter) {
            var query = LetterQuestion()
            query.id = letter
            let history = try await ask("show", query)["history"] as? [[String: Any]] ?? []
            let kept = history.count { $0["what"] as? String == "discarded" }
            if kept < min(count, 50) {
                differences.append(
                    Difference(letter, "was discarded \(count) times, but its history has \(kept)", .lost))
            }
        }
        listed = before
        return differences
    }
}
