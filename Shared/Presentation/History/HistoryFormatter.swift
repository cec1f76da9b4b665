import CarameloContract
import CarameloLanguages
import CarameloTime

/// Formats a booking's history in one language. An unknown step or reason from a later release is shown as its raw
/// value.
package struct HistoryFormatter {
    private let language: Language
    private let clock: LocalClock
    private let times: RouteTimes
    /// The time zone of arrivals, for a formatter that has no booking.
    package var arrivalClock: LocalClock?

    /// - Parameters:
    ///   - clock: the installation's time zone.
    ///   - outcome: the booking. Departures are shown in the time zone of its origin.
    ///   - flight: the booking's flight, which provides the origin while the booking is pending.
    package init(language: Language, clock: LocalClock, of outcome: BookingOutcome? = nil, flight: Flight? = nil) {
        self.language = language
        self.clock = clock
        times = RouteTimes(of: outcome, flight: flight, clock: clock, language: language)
    }

    private func local(_ time: Timestamp) -> String { clock.wallTime(time).withoutZone }

    private func departure(_ time: Timestamp) -> String { times.short(time, at: .origin) }

    private func arrival(_ time: Timestamp) -> String {
        arrivalClock?.wallTime(time).withoutZone ?? times.short(time, at: .destination)
    }

    private func localized(_ english: String, _ spanish: String) -> String {
        LocalizedText(english, spanish)(in: language)
    }

    /// Describes a step with its author and its reason: `Cancelled by operator: the flight was cancelled`.
    package func headline(_ step: HistoryStep) -> String {
        let author = step.by.map { localized(" by \($0)", " por \($0)") } ?? ""
        return name(of: step) + author + (reason(of: step).map { ": \($0)" } ?? "")
    }

    /// A line for each value of a step, such as `Flight: AV10`. A changed value reads `Flight: AV10 → AV12`, and an
    /// unchanged value is omitted.
    package func details(from before: HistoryStep.Details?, to after: HistoryStep.Details?) -> [String] {
        let fields: [(name: String, before: String?, after: String?)] = [
            (localized("Name", "Nombre"), before?.passengerName, after?.passengerName),
            (localized("E-mail", "Correo"), before?.email, after?.email),
            (localized("Phone", "Teléfono"), before?.phone, after?.phone),
            (localized("Language", "Idioma"), before?.language.map(languageName), after?.language.map(languageName)),
            (localized("Flight", "Vuelo"), before?.flightID, after?.flightID),
            (localized("Departure", "Salida"), before?.departsAt.map(departure), after?.departsAt.map(departure)),
            (localized("Arrival", "Llegada"), before?.arrivesAt.map(arrival), after?.arrivesAt.map(arrival)),
        ]
        return fields.compactMap { field in
            if field.before == field.after { return nil }
            let new = field.after.map(orErased)
            guard let old = field.before.map(orErased) else { return new.map { "\(field.name): \($0)" } }
            return "\(field.name): " + (new.map { "\(old) → \($0)" } ?? localized("was \(old)", "antes \(old)"))
        }
    }

    /// The name of the language of a passenger's mails.
    package func languageName(_ code: String) -> String {
        switch Language(rawValue: code) {
        case .english: localized("English", "inglés")
        case .spanish: localized("Spanish", "español")
        case nil: code
        }
    }

    /// Returns the text, or a placeholder for the empty text that an erasure leaves.
    package func orErased(_ text: String) -> String { text.isEmpty ? localized("(erased)", "(borrado)") : text }

    /// Describes the reason why a booking was rejected or cancelled.
    package func reason(ofOutcome reason: String) -> String {
        BookingOutcome.Reason(rawValue: reason).phrase(in: language)
    }

    /// What a pending booking waits for, as a sentence.
    package func wait(for what: String?, since: Timestamp?) -> String {
        let time = since.map(local).map { localized(" since \($0)", " desde el \($0)") } ?? ""
        switch what {
        case nil: return localized("It has been waiting\(time).", "Está en espera\(time).")
        case "price":
            return localized(
                "It has been waiting\(time) for its price from the pricing service.",
                "Espera su precio, del servicio pricing,\(time).")
        case let other?: return localized("It has been waiting\(time) for \(other).", "Espera \(other)\(time).")
        }
    }

    /// The commands that wait for the outcome of a pending booking, as a sentence; nil if there are none.
    package func waitingCommands(_ commands: [String]?) -> String? {
        guard let list = commands?.joined(separator: ", "), !list.isEmpty else { return nil }
        return localized("These commands wait for it: \(list).", "Estas órdenes la esperan: \(list).")
    }

    /// The note to show if ``BookingLetters/hasUnexamined`` is true.
    package var unexaminedLetters: String {
        localized(
            "Not all dead letters that contain this id could be examined.",
            "No se pudieron revisar todos los mensajes que contienen este id.")
    }

    private func name(of step: HistoryStep) -> String {
        switch step.step {
        case .requested: localized("Requested", "Solicitada")
        case .confirmed: localized("Confirmed", "Confirmada")
        case .rejected: localized("Rejected", "Rechazada")
        case .changed: localized("Changed", "Modificada")
        case .cancelled where step.reason == BookingOutcome.Reason.exchanged.rawValue:
            localized("Replaced", "Reemplazada")
        case .cancelled: localized("Cancelled", "Cancelada")
        case .commented: localized("Commented on", "Comentada")
        case .erased: localized("Personal data erased", "Datos personales borrados")
        case .mailed: localized("Mail sent", "Correo enviado") + subject(of: step.mail)
        case .mailFailed: localized("Mail not sent", "Correo no enviado") + subject(of: step.mail)
        default: step.step.rawValue
        }
    }

    private func subject(of mail: String?) -> String {
        guard let mail else { return "" }
        return " (\(Self.mails[mail].map { $0(in: language) } ?? mail))"
    }

    private func reason(of step: HistoryStep) -> String? {
        guard let code = step.reason else { return nil }
        switch step.step {
        case .mailFailed: return Self.mailFailures[code].map { $0(in: language) } ?? code
        case .changed where code == BookingChanged.Reason.requested.rawValue: return nil
        case .changed where code == BookingChanged.Reason.flightRescheduled.rawValue:
            return localized("the flight was rescheduled", "el vuelo cambió de hora")
        case .confirmed where step.isRecord:
            return localized("it was made in another system", "se hizo en otro sistema")
        default: return reason(ofOutcome: code)
        }
    }

    private static let mails = [
        "confirmed": LocalizedText("confirmation", "confirmación"), "rejected": LocalizedText("rejection", "rechazo"),
        "changed": LocalizedText("change", "modificación"), "cancelled": LocalizedText("cancellation", "cancelación"),
        "resent": LocalizedText("copy on request", "copia solicitada"),
    ]

    private static let mailFailures = [
        "recipient_refused": LocalizedText("the address was refused", "la dirección fue rechazada"),
        "mail_refused": LocalizedText("the mail server refused it", "el servidor de correo lo rechazó"),
        "put_off": LocalizedText("it was deferred and will be retried", "se aplazó para intentarlo de nuevo"),
        "hourly_limit": hourlyLimit,
        // Stored by releases up to 1.4, which kept no dead letter.
        "dropped": hourlyLimit,
    ]

    private static let hourlyLimit = LocalizedText(
        "the address had too many mails in an hour", "demasiados correos a la dirección en una hora")
}

extension HistoryStep {
    /// Whether the step is the confirmation of a backfilled booking, which another system has sold.
    var isRecord: Bool { step == .confirmed && reason == "recorded" }
}
