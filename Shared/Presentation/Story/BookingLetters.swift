import CarameloContract
import CarameloLanguages

/// The dead letters about one booking, the latest first.
struct BookingLetters: Sendable {
    private(set) var letters: [LetterLine] = []
    /// Whether every letter that contains the id was examined.
    private(set) var isComplete = true

    /// A short id occurs in many letters by chance.
    private static let maxPages = 5

    /// Nil if dead-letter does not reply.
    init?(of requestID: String, _ queries: QueryClient) async {
        var query = LetterQuestion()
        query.selection.contains = requestID
        query.selection.status = .all
        query.bodies = true
        for _ in 0..<Self.maxPages {
            guard let page = await queries.letters(query) else { return nil }
            for letter in page.letters {
                if letter.mentions(booking: requestID) {
                    letters.append(letter)
                } else if letter.bytes == nil, letter.size > 0 {
                    isComplete = false
                }
            }
            query.after = page.next
            if page.next == nil { return }
        }
        isComplete = false
    }
}
