import CarameloContract
import CarameloRuntime

/// Handles `booking.group`. Once a group is accepted, its bookings are processed like any other bookings.
struct Groups: Sendable {
    let sale: GroupSale
    let counters: BookingCounters

    typealias Entry = Received<BookingGroup>

    func handle(_ batch: [Entry]) async throws -> [Disposition] {
        try await zip(batch, sale.book(batch)).map(disposition)
    }

    private func disposition(on command: Entry, _ booking: GroupBooking?) -> Disposition {
        let group = command.message
        let delivery = command.delivery
        let bookings: [StoredBooking]
        let isNew: Bool
        switch booking {
        case nil:
            return .setAside
        case .otherContents where !group.problems.isEmpty:
            return .reply(delivery, .invalid(group.problems))
        case .otherContents:
            return .reply(delivery, .failed(.requestIDReused, "another group has used this group_id before"))
        case .knownRequest:
            return .reply(
                delivery, .failed(.requestIDReused, "a request_id is repeated in the group, or is already in use"))
        case .stored(let stored, let areNew):
            (bookings, isNew) = (stored, areNew)
        }
        if isNew { for booking in bookings { counters.stored(booking, by: delivery) } }
        // As for single requests: a duplicate publishes nothing, because the original does.
        let mustPublish = isNew || delivery.isRepeat
        let party = Party(id: group.groupID, members: bookings)
        let decided = Set(bookings.filter { $0.status != .pending }.map(\.number))
        let mails = TripMails(of: party, published: decided, isFirstPublication: false)
        let messages = bookings.flatMap { booking in
            booking.status == .pending
                ? [OutgoingMessage.event(booking.accepted, causedBy: delivery)]
                : booking.events(causedBy: delivery, mails: mails)
        }
        let isDecided = !bookings.hasPending
        // The sender of a new pending group gets its reply later, when the last booking is priced.
        let repliesNow = isDecided || !mustPublish
        return .done(
            mustPublish ? messages + mails.messages(causedBy: delivery) : [],
            replies: repliesNow
                ? Reply.to(delivery, GroupAnswer(group.groupID, bookings)) : [])
    }
}
