import CarameloContract
import CarameloRuntime

/// Combines the events that a command causes into one ``TripMail`` for each trip and address.
///
/// An event that is published without such a message, as by the outbox relay, also makes notifier send its trip's mail.
/// That is safe, but the events of one trip may then cause a copy of the mail from each replica of notifier.
struct TripMails {
    private var mails: [TripMail] = []
    /// The events that need no mail of their own, because one of ``mails`` or a later mail announces them.
    private var eventIDs: Set<String> = []

    /// Events share a mail if one transaction has caused them for the same group and address.
    private struct Key: Hashable {
        let groupID: String
        let address: String
        let transaction: Timestamp
    }

    /// No mails: each event causes its own mail.
    init() {}

    /// The mails about an ordered command.
    /// - Parameters:
    ///   - bookings: the bookings whose latest outcome the command publishes.
    ///   - requested: the new bookings of an exchange. Their mail also announces the bookings that they replace.
    init(outcomesOf bookings: [StoredBooking], changes: [BookingChanged], requested: [StoredBooking]) {
        let laterAddresses = Set(requested.compactMap(\.mailAddress))
        var mails: [Key: TripMail] = [:]
        for booking in bookings {
            guard let address = booking.mailAddress, let outcome = booking.outcomes.last else { continue }
            if booking.replacedBy != nil, laterAddresses.contains(address) {
                eventIDs.insert(outcome.eventID)
            } else if let groupID = booking.groupID {
                let key = Key(groupID: groupID, address: address, transaction: booking.outcomeTransaction)
                mails[key, default: TripMail()].outcomes.append(booking.copyForServices(of: outcome) ?? outcome)
            }
        }
        for change in changes where change.isMailed {
            guard let groupID = change.booking.groupID, let address = change.booking.email?.lowercased() else {
                continue
            }
            let key = Key(groupID: groupID, address: address, transaction: change.occurredAt)
            mails[key, default: TripMail()].changes.append(change)
        }
        for mail in mails.values where mail.outcomes.count + mail.changes.count > 1 { add(mail) }
    }

    /// The mails about a group's or an exchange's request. An address gets its mail when its last booking is decided.
    /// - Parameters:
    ///   - published: the numbers of the bookings whose events the caller publishes.
    ///   - isFirstPublication: whether the caller has just confirmed those bookings.
    init(of party: Party, published: Set<Int>, isFirstPublication: Bool) {
        for (address, bookings) in Dictionary(grouping: party.requested, by: \.mailAddress) {
            guard let address, bookings.contains(where: { published.contains($0.number) }) else { continue }
            if bookings.hasPending {
                eventIDs.formUnion(bookings.filter { $0.status == .confirmed }.flatMap(\.outcomes).map(\.eventID))
                continue
            }
            var mail = TripMail()
            // The loss of a seat has had its own mail.
            for booking in party.replaced where booking.mailAddress == address && !booking.hasLostSeat {
                mail.outcomes += booking.outcomes.suffix(1).map { booking.copyForServices(of: $0) ?? $0 }
            }
            for booking in bookings {
                let outcomes = booking.outcomesOfRequest
                eventIDs.formUnion(outcomes.map(\.eventID))
                mail.outcomes += outcomes.suffix(1).map { booking.copyForServices(of: $0) ?? $0 }
            }
            mail.isWholeTrip = isFirstPublication && party.isUnchangedGroup(at: address)
            add(mail)
        }
    }

    func announces(_ event: some Event) -> Bool { eventIDs.contains(event.eventID) }

    /// The messages, each addressed to notifier's queue for its urgency.
    func messages(causedBy cause: Delivery?) -> [OutgoingMessage] {
        mails.compactMap { mail in
            guard let first = mail.events.first else { return nil }
            let isUrgent =
                mail.outcomes.contains(where: \.isCausedByAirline)
                || mail.changes.contains { $0.reason.isCausedByAirline }
            let usualQueue = first is BookingChanged ? QueueName.notifierChanged : QueueName.notifierSettled
            let event = OutgoingMessage.event(first, causedBy: cause)
            return event.copy(toQueue: isUrgent ? QueueName.notifierResends : usualQueue, body: mail.appended)
        }
    }

    private mutating func add(_ mail: TripMail) {
        mails.append(mail)
        eventIDs.formUnion(mail.events.map(\.eventID))
    }
}

extension StoredBooking {
    /// The lower-case address of the booking's mails; nil if its outcome is not mailed.
    fileprivate var mailAddress: String? {
        booking.isRecord || decision?.isUnmailed == true ? nil : booking.email?.lowercased()
    }

    /// The outcomes without a cancellation that a later command has caused.
    fileprivate var outcomesOfRequest: [BookingOutcome] {
        outcomeTransaction == request.acceptedAt ? outcomes : Array(outcomes.prefix(1))
    }
}

extension Party {
    /// Whether this is a group whose bookings at the address are all confirmed, unchanged and in order.
    fileprivate func isUnchangedGroup(at address: String) -> Bool {
        let conflicts = Trip(members.map(\.booking)).conflictsByNumber
        return members.filter { $0.mailAddress == address }.allSatisfy { member in
            let isUnchanged = member.status == .confirmed && member.latestChange == nil && !member.cancelRequested
            return isUnchanged && member.exchangeID == nil && conflicts[member.number] == nil
        }
    }
}
