import CarameloClient
import CarameloContract

/// The dead letters about one booking.
package struct BookingLetters: Sendable {
    /// The dead letters without their bodies, latest first.
    package private(set) var found: [LetterLine] = []
    /// Whether some dead letters that contain the id were not examined, because of their size or the page limit.
    package private(set) var hasUnexamined = false
    /// The error that ended the search early, if any.
    package private(set) var failure: QueryFailure?

    init(of requestID: String, maxPages: Int, _ queries: QueryClient) async {
        var query = LetterQuestion()
        query.selection.contains = requestID
        query.selection.status = .all
        query.bodies = true
        let key = LetterOperation.list.routingKey
        for _ in 0..<maxPages {
            switch await queries.ask(key, query, as: LetterPage.self, servedFrom: QueueName.deadLetterOperations) {
            case .failure(let failure):
                self.failure = failure
                return
            case .success(let page):
                add(page.letters, about: requestID)
                query.after = page.next
                if page.next == nil { return }
            }
        }
        hasUnexamined = true
    }

    private mutating func add(_ letters: [LetterLine], about requestID: String) {
        for var letter in letters {
            if letter.mentions(booking: requestID) {
                letter.bytes = nil
                found.append(letter)
            } else if letter.bytes == nil, letter.size > 0 {
                hasUnexamined = true
            }
        }
    }
}
