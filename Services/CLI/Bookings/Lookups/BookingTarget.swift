import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloHistory
import CarameloLanguages

/// The booking that a command's argument names.
struct BookingTarget {
    let id: String
    /// The booking, if it was looked up.
    var booking: BookingSummary?
    /// Whether the booking was named by its number or by other digits, which select a stranger's booking if they are
    /// mistyped.
    var needsQuestion = false
    /// Whether the services have replied that no booking has the id.
    var isUnknown = false
    /// Says which other booking the argument may mean.
    var warning: String?

    /// Looks up the booking with this id, and any other booking that the user may have meant.
    func lookedUp(by queries: QueryClient) async -> BookingTarget {
        var target = self
        async let mistaken = queries.booking(mistakenFor: id)
        switch await queries.ask(BookingQuery(requestID: id)) {
        case .success(let booking): target.booking = await queries.summary(of: booking)
        case .failure(let problem): target.isUnknown = problem.code == .notFound
        }
        guard let other = await mistaken else { return target }
        var meaning = target.isUnknown ? ", and no booking has it" : ""
        if let own = target.booking { meaning = ", and means booking \(own.numberAndName)" }
        let advice = BookingNumber.read(id) == nil ? "" : " For that booking, add --by number."
        target.warning = "\(id) is read as a request id\(meaning). \(other.title) has the id \(other.id).\(advice)"
        return target
    }
}

extension ConfirmationPrompt {
    /// Confirms an action on a booking.
    /// - Parameter action: the beginning of the question, such as `Cancel`.
    func confirm(_ action: String, _ target: BookingTarget, despite warnings: [String] = [], _ broker: Broker)
        throws(ExitCode)
    {
        let booking = target.booking.map { "booking \($0.numberAndName)" } ?? "the booking with the id \(target.id)"
        let warnings = [target.warning].compactMap(\.self) + warnings
        try confirm("\(action) \(booking)?", despite: warnings, always: target.needsQuestion, broker)
        guard target.isUnknown, !broker.json else { return }
        Output.error.line(
            "No booking has the id \(target.id.printable) yet, so the command waits for that request. "
                + "`bookings find` shows a booking's number and id.")
    }
}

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
