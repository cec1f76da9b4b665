import CarameloContract
import CarameloLanguages

extension CommandReply {
    /// Notes on the parts of a successful command that had no effect.
    var remarks: [String] {
        var remarks: [String] = []
        if repeated == true { remarks.append("The command had already taken effect, and was not executed again.") }
        if let ignored, !ignored.isEmpty {
            remarks.append("These fields had no effect: \(ignored.joined(separator: ", ").printable).")
        }
        return remarks
    }

    /// The reason for a refusal, as a sentence without a final period.
    var reason: String {
        if let replacedBy { return "The booking was exchanged, and its replacement has the id \(replacedBy.printable)" }
        return switch code {
        case .invalidRequest: "The input is invalid"
        case .notFound: "Nothing was found with that name or id"
        case .notConfirmed: "The booking is not confirmed"
        case .unknownFlight: "There is no such flight"
        case .flightCancelled: "The flight was cancelled"
        case .wrongDestination: "The flight has a different destination"
        case .flightDeparted: "The flight has departed"
        case .flightFull: "The flight is full"
        case .unknownDestination: "There is no such destination"
        case .seatsBelowTaken: "The flight can't have so few seats: \((detail ?? "more are taken or held").printable)"
        case .seatsTaken: "The flight has passengers or held seats, so its route can't change"
        case .requestIDReused: "Another request has this id: nothing was booked"
        case .erased: "The passenger's data was erased, so the booking can't be given a name, address or comment"
        case .wrongOrigin: "The other flight departs from a different origin"
        case .saleClosed: "The sale is closed, or there is no price yet"
        case .priceChanged: "The other flight costs more, so only the airline can move the booking"
        case .tooManyHolds:
            "The publisher would hold too many seats: the airline's operator sets the limit with `bookings publisher set`"
        case .flightChanged: "Somebody has changed the flight in the meantime: run the command again"
        case .tariffChanged: "Somebody has changed the tariff in the meantime: see `bookings changes --tariff`"
        default:
            "The command was refused: \((detail ?? code?.rawValue ?? "no reason was given").printable)"
        }
    }
}
