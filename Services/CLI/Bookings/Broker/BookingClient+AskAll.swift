import CarameloClient
import CarameloContract

extension BookingClient {
    /// Sends messages concurrently, and returns the replies in the order of the messages.
    func askAll<Message: Answerable>(
        _ messages: [Message], maxInFlight: Int = 32, timeout: Duration
    ) async throws(ClientError) -> [Answer<Message.Reply>] {
        do {
            return try await withThrowingTaskGroup(of: (index: Int, answer: Answer<Message.Reply>).self) { group in
                var answers = [Answer<Message.Reply>?](repeating: nil, count: messages.count)
                for (index, message) in messages.enumerated() {
                    if index >= maxInFlight, let done = try await group.next() {
                        answers[done.index] = done.answer
                    }
                    group.addTask { (index, try await self.ask(message, timeout: timeout)) }
                }
                for try await done in group { answers[done.index] = done.answer }
                return answers.compactMap { $0 }
            }
        } catch {
            throw error as? ClientError ?? .closed
        }
    }
}
