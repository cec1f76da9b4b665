import CarameloContract
import CarameloCommandLine
import CarameloLanguages

/// The rule by which the commands for bookings and for trips read digits as a booking number.
///
/// A request id or a group id may consist of digits too. A script's command may name an order that has not arrived, and
/// must then not affect the unrelated booking with that number.
enum BookingNumber {
    /// Extracts a booking number from a text such as `1042` or a line pasted from a mail. Digits with leading zeros,
    /// such as `0042`, can only be an id.
    static func read(_ text: String) -> Int? {
        let digits = PastedText.name(in: text)
        return Int(digits).flatMap { $0 > 0 && "\($0)" == digits ? $0 : nil }
    }

    /// The lookup of a number. It is a `query.trip`, because publishers may not send `query.find`.
    static func query(_ number: Int) -> TripQuery {
        var query = TripQuery(bookingNumber: number)
        query.withNumericIDs = true
        return query
    }

    /// Whether digits that match no id mean the booking with that number. They do if a user sees the booking on a
    /// terminal before anything is sent, or if no id in the installation consists of digits.
    /// - Parameters:
    ///   - trip: the reply to ``query(_:)``.
    ///   - actsUnasked: whether the command takes effect without a question.
    static func isMeant(in trip: TripBookings, actsUnasked: Bool, _ broker: Broker) -> Bool {
        broker.isInteractive && !actsUnasked || trip.hasNumericIDs == false
    }

    static func advice(on text: String) -> String {
        "\(text.printable) is read as an id, because ids may consist of digits here. "
            + "For the booking with that number, add --by number."
    }
}
