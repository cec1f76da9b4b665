import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloHistory

extension QueryClient {
    /// The booking that a text names although it is not its id: by its number, or by its id as pasted from a mail.
    func booking(mistakenFor text: String) async -> BookingSummary? {
        let meant = PastedText.essence(of: text)
        if let number = Int(meant), number > 0 {
            let found = await read(FindQuery(text: "\(number)"))?.bookings ?? []
            if let booking = found.first(where: { $0.number == number && $0.id != text }) {
                return await summary(of: booking)
            }
        }
        return meant == text ? nil : await summary(ofID: meant)
    }
}

extension Consent {
    /// Warns if the id for a command is another booking's number, and asks.
    /// - Returns: the booking with that id, if it was looked up.
    @discardableResult
    func check(id: String, before action: String, _ broker: Broker) async throws -> BookingSummary? {
        // Scripts pay for the queries only where a number is possible.
        guard !broker.json || Int(id) != nil else { return nil }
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
            return try? own.get()
        }
        let pointer = "\(other.title) has the id \(other.id)."
        if case .success(let own) = own {
            let warning = "\(id) is taken as an id, and means booking \(own.numberAndName). \(pointer)"
            try require("\(action) booking \(own.numberAndName)?", despite: [warning], broker)
        } else {
            let warning = "\(id) is taken as an id\(isUnknown ? ", and no booking has it" : ""). \(pointer)"
            try require("Send it with the id \(id) all the same?", despite: [warning], broker)
        }
        return try? own.get()
    }

    private static func waitNote(_ id: String) -> String {
        "No booking has the id \(id.printable) so far; the services may wait for its request. An id must be whole: "
            + "`bookings find` shows it."
    }
}
