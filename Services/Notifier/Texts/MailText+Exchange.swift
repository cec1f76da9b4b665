import CarameloContract
import CarameloSMTP

extension MailText {
    /// The sentences that describe what an exchange has changed. Passengers with the same change share a sentence.
    static func differences(in trip: Notification, _ style: MailStyle) -> [String] {
        let wording = style.wording
        let pairs = trip.members.map(\.booking).compactMap { old in trip.successor(of: old).map { (old: old, new: $0) }
        }
        func names(_ bookings: [BookingOutcome]) -> String {
            bookings.map { Notification.outcome($0).name ?? wording.booking($0.bookingNumber) }.joined(separator: ", ")
        }
        func flight(_ booking: BookingOutcome) -> String {
            wording.flight(booking, departing: booking.departsAt.map { style.departure($0, of: booking) })
        }
        let moves = pairs.filter { flight($0.old) != flight($0.new) }.grouped { [flight($0.old), flight($0.new)] }
        let pets = pairs.filter { $0.old.hasPet != $0.new.hasPet }.grouped {
            [flight($0.new), $0.new.hasPet?.description]
        }
        var sentences = moves.map {
            wording.move(
                of: names($0.map(\.new)), from: wording.flight($0[0].old, departing: nil), to: flight($0[0].new))
        }
        sentences += pets.map {
            wording.pet(
                of: names($0.map(\.new)), isAdded: $0[0].new.hasPet == true,
                on: wording.flight($0[0].new, departing: nil))
        }
        if !pairs.isEmpty {
            sentences.append(wording.newNumbers(pairs.map { ($0.old.bookingNumber, $0.new.bookingNumber) }))
        }
        return sentences.map(\.onOneLine)
    }
}
