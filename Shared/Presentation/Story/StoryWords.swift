import CarameloContract
import CarameloLanguages
import CarameloRuntime

/// The words for a booking's history. A step or reason of a later release is shown as it is on the wire.
struct StoryWords {
    let language: Language
    let clock: LocalClock

    private func say(_ english: String, _ spanish: String) -> String { Phrase(english, spanish)(in: language) }

    /// What has happened, who has caused it and why: `Cancelled by operator: the flight was cancelled`.
    func headline(_ step: HistoryStep) -> String {
        let author = step.by.map { say(" by \($0)", " por \($0)") } ?? ""
        return name(of: step) + author + (reason(of: step).map { ": \($0)" } ?? "")
    }

    /// The values of a step, one a line. Those of a change are written `before → after`.
    func details(_ step: HistoryStep) -> [(name: String, value: String)] {
        let (before, after) = (step.before, step.after)
        let fields: [(name: String, before: String?, after: String?)] = [
            (say("Name", "Nombre"), before?.passengerName, after?.passengerName),
            (say("E-mail", "Correo"), before?.email, after?.email),
            (say("Flight", "Vuelo"), before?.flightID, after?.flightID),
            (say("Departure", "Salida"), before?.departsAt.map(clock.shortText), after?.departsAt.map(clock.shortText)),
        ]
        return fields.compactMap { field in
            let new = field.after.map(orErased)
            guard let old = field.before.map(orErased) else { return new.map { (field.name, $0) } }
            return (field.name, new.map { "\(old) → \($0)" } ?? say("was \(old)", "antes \(old)"))
        }
    }

    /// Erasure leaves an empty text.
    func orErased(_ text: String) -> String { text.isEmpty ? say("(erased)", "(borrado)") : text }

    /// Why a booking was rejected or cancelled.
    func reason(ofOutcome reason: String) -> String {
        BookingOutcome.Reason(rawValue: reason).map { $0.phrase(in: language) } ?? reason
    }

    /// What a pending booking waits for, as a sentence.
    func wait(for what: String?, since: Timestamp?) -> String {
        let time = since.map(clock.shortText).map { say(" since \($0)", " desde el \($0)") } ?? ""
        switch what {
        case nil: return say("It has been waiting\(time).", "Está en espera\(time).")
        case "price":
            return say(
                "It has been waiting\(time) for its price, from the service pricing.",
                "Espera su precio, del servicio pricing,\(time).")
        case let other?: return say("It has been waiting\(time) for \(other).", "Espera \(other)\(time).")
        }
    }

    private func name(of step: HistoryStep) -> String {
        switch step.step {
        case .requested: say("Requested", "Solicitada")
        case .confirmed: say("Confirmed", "Confirmada")
        case .rejected: say("Rejected", "Rechazada")
        case .changed: say("Changed", "Modificada")
        case .cancelled: say("Cancelled", "Cancelada")
        case .commented: say("Commented on", "Comentada")
        case .erased: say("Personal data erased", "Datos personales borrados")
        case .mailed: say("Mail sent", "Correo enviado") + subject(of: step.mail)
        case .mailFailed: say("Mail not sent", "Correo no enviado") + subject(of: step.mail)
        case nil: step.rawStep
        }
    }

    private func subject(of mail: String?) -> String {
        guard let mail else { return "" }
        return " (\(Self.mails[mail].map { $0(in: language) } ?? mail))"
    }

    private func reason(of step: HistoryStep) -> String? {
        guard let word = step.reason else { return nil }
        switch step.step {
        case .mailFailed: return Self.mailFailures[word].map { $0(in: language) } ?? word
        case .changed where word == BookingChanged.Reason.requested.rawValue: return nil
        case .changed where word == BookingChanged.Reason.flightRescheduled.rawValue:
            return say("the flight has another departure", "el vuelo cambió de hora")
        case .confirmed where step.isRecord: return say("it was made in another system", "se hizo en otro sistema")
        default: return reason(ofOutcome: word)
        }
    }

    private static let mails = [
        "confirmed": Phrase("confirmation", "confirmación"), "rejected": Phrase("rejection", "rechazo"),
        "changed": Phrase("change", "modificación"), "cancelled": Phrase("cancellation", "cancelación"),
        "resent": Phrase("copy on request", "copia solicitada"),
    ]

    private static let mailFailures = [
        "recipient_refused": Phrase("the address was refused", "la dirección fue rechazada"),
        "mail_refused": Phrase("the mail server refused it", "el servidor de correo lo rechazó"),
        "put_off": Phrase("it was put off, to be tried again", "se aplazó para intentarlo de nuevo"),
        "dropped": Phrase("the address had too many mails in an hour", "demasiados correos a la dirección en una hora"),
    ]
}

extension HistoryStep {
    /// Whether it is the confirmation of a booking that another system has made.
    var isRecord: Bool { step == .confirmed && reason == "recorded" }
}
