import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloHistory
import CarameloLanguages

extension QueryClient {
    /// Finds the booking that the user may have meant by a text that is not its request id: the text may be the
    /// booking's number, or its id with surrounding text from a mail.
    func booking(mistakenFor text: String) async -> BookingSummary? {
        let meant = PastedText.searchTerm(of: text)
        if let number = Int(meant), number > 0 {
            let found = await read(FindQuery(text: "\(number)"))?.bookings ?? []
            if let booking = found.first(where: { $0.number == number && $0.id != text }) {
                return await summary(of: booking)
            }
        }
        return meant == text ? nil : await summary(ofID: meant)
    }
}

extension ConfirmationPrompt {
    /// Warns and asks for confirmation if the request id given to a command could also refer to a different booking.
    func check(id: String, before action: String, _ broker: Broker) async throws {
        // With `--json`, the extra queries are sent only if the id could be a booking number.
        guard !broker.json || Int(id) != nil else { return }
        let (own, other) = try await broker.lookUp {
            queries -> (Result<BookingSummary, QueryFailure>, BookingSummary?) in
            async let other = queries.booking(mistakenFor: id)
            switch await queries.ask(BookingQuery(requestID: id)) {
            case .success(let booking): return await (.success(queries.summary(of: booking)), other)
            case .failure(let problem): return await (.failure(problem), other)
            }
        }
        var isUnknown = false
        if case .failure(let problem) = own { isUnknown = problem.code == .notFound }
        guard let other else {
            if isUnknown, !broker.json { Output.error.line(Self.waitNote(id)) }
            return
        }
        let pointer = "\(other.title) has the id \(other.id)."
        if case .success(let own) = own {
            let warning = "\(id) is read as a request id, and means booking \(own.numberAndName). \(pointer)"
            let advice = Int(id) == nil ? "" : " For that booking, add --by number."
            try require("\(action) booking \(own.numberAndName)?", despite: [warning + advice], broker)
        } else {
            let warning = "\(id) is read as a request id\(isUnknown ? ", and no booking has it" : ""). \(pointer)"
            try require("Send the command for the id \(id)?", despite: [warning], broker)
        }
    }

    private static func waitNote(_ id: String) -> String {
        "No booking has the id \(id.printable) yet, so the command waits for that request. "
            + "`bookings find` shows a booking's number and id."
    }
}
