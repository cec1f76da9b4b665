import CarameloContract

/// Values of some or all ``PassengerField``s.
typealias PassengerDetails = BookingChanged.Before

/// A field of a booking that `booking.change` can set. The code for storage, changes, revisions, events, the history
/// and erasure iterates over ``all``.
struct PassengerField: Sendable {
    typealias Path<Root> = any WritableKeyPath<Root, String?> & Sendable

    /// The column of `bookings`. Messages use the same name for the field.
    let column: StaticString
    let revisionColumn: StaticString
    /// The action that the booking's state must allow before the field can change.
    let action: BookingState.Action
    /// Whether an erasure removes the value.
    let isPersonal: Bool
    /// Whether events and mails contain the value. Replies and the history always do.
    let isPublished: Bool
    /// The next four properties locate the field in each type of message.
    let inRequest: @Sendable (BookingContents) -> String?
    let inChange: Path<BookingChange>
    let inDetails: Path<PassengerDetails>
    let inOutcome: Path<BookingOutcome>

    var name: String { column.description }

    static let all = [
        PassengerField(
            column: "passenger_name", revisionColumn: "name_revision", action: .changeName, isPersonal: true,
            isPublished: true, inRequest: { $0.passengerName }, inChange: \.passengerName,
            inDetails: \.passengerName, inOutcome: \.passengerName),
        PassengerField(
            column: "email", revisionColumn: "email_revision", action: .changeContact, isPersonal: true,
            isPublished: true, inRequest: { $0.email }, inChange: \.email, inDetails: \.email, inOutcome: \.email),
        PassengerField(
            column: "flight_id", revisionColumn: "flight_revision", action: .changeFlight, isPersonal: false,
            isPublished: true, inRequest: { $0.flightID }, inChange: \.flightID, inDetails: \.flightID,
            inOutcome: \.flightID),
        PassengerField(
            column: "phone", revisionColumn: "phone_revision", action: .changeContact, isPersonal: true,
            isPublished: false, inRequest: { $0.phone }, inChange: \.phone, inDetails: \.phone, inOutcome: \.phone),
        PassengerField(
            column: "language", revisionColumn: "language_revision", action: .change, isPersonal: false,
            isPublished: true, inRequest: { $0.language == PassengerLanguage.ofInstallation ? nil : $0.language },
            inChange: \.language, inDetails: \.language,
            inOutcome: \.language),
    ]

    static let personal = all.filter(\.isPersonal)
    static let published = all.filter(\.isPublished)
}

extension PassengerDetails {
    init<Failure>(_ value: (PassengerField) throws(Failure) -> String?) throws(Failure) {
        self.init()
        for field in PassengerField.all { self[field] = try value(field) }
    }

    /// The values that a change sets.
    init(_ change: BookingChange) { self.init { change[keyPath: $0.inChange] } }

    subscript(field: PassengerField) -> String? {
        get { self[keyPath: field.inDetails] }
        set { self[keyPath: field.inDetails] = newValue }
    }

    /// The fields that have a value.
    var fields: [PassengerField] { PassengerField.all.filter { self[$0] != nil } }

    /// `nil` if there is no value.
    var orNil: Self? { self == Self() ? nil : self }
}

extension BookingOutcome {
    mutating func set(_ fields: [PassengerField], from details: PassengerDetails) {
        for field in fields { self[keyPath: field.inOutcome] = details[field] }
    }
}
