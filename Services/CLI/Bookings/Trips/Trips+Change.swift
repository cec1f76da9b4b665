import ArgumentParser
import CarameloContract
import CarameloHistory

extension Trips {
    /// The subcommand `bookings trip change`.
    struct ChangeTrip: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "change", abstract: "Correct the contact details of a trip, or a passenger's name.",
            discussion: """
                Examples:
                  bookings trip change 1042 --email marta@example.com
                  bookings trip change 1042 --passenger "eva ruis" --name "Eva Ruiz"
                """)

        @Option(help: "The corrected name, for all bookings of one passenger.")
        var name: String?
        @Option(help: "The corrected e-mail address.")
        var email: String?
        @OptionGroup var contact: Contact
        @OptionGroup var options: TripOptions

        func validate() throws {
            guard [name, email, contact.phone, contact.language].allSatisfy({ $0 == nil }) else { return }
            throw ValidationError("Give --name, --email, --phone or --language.")
        }

        func run() async throws {
            try await options.withTrip { trip, selection in
                let bookings = try selection.toChange(isName: name != nil).filter { !changes(of: $0).isEmpty }
                var plan = TripPlan(trip: trip, bookings: bookings, verb: "Correct", goal: "as requested")
                plan.notes = bookings.flatMap(changes).distinct
                plan.warnings = warnings(about: bookings)
                guard try options.approves(plan) else { return }
                var change = TripChange(requestIDs: bookings.map(\.id), passengerName: name, email: email)
                change.phone = contact.phone
                change.language = contact.language
                try await options.send(change, result: "Corrected \(bookings.count.counted("booking")).")
            }
        }

        /// A line for each value that differs, such as `Name: Eva Ruis → Eva Ruiz`.
        private func changes(of booking: BookingSummary) -> [String] {
            var new = booking.details
            new.passengerName = name ?? new.passengerName
            new.email = email.map(Text.trimmed) ?? new.email
            new.phone = contact.phone ?? new.phone
            new.language = contact.language.flatMap(PassengerLanguage.code) ?? new.language
            return HistoryFormatter.terminal.details(from: booking.details, to: new)
        }

        private func warnings(about bookings: [BookingSummary]) -> [String] {
            guard let email else { return [] }
            var warnings = [ConfirmationPrompt.warning(aboutAddress: email)].compactMap(\.self)
            let replaced = bookings.compactMap { $0.details.email?.lowercased() }.distinct
            if replaced.count > 1, options.passengers.isEmpty {
                warnings.append("This replaces \(replaced.count) different addresses. --passenger limits the change.")
            }
            return warnings
        }
    }
}
