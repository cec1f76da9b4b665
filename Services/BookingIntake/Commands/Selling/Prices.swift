import CarameloAMQP
import CarameloContract
import CarameloRuntime
import Logging

/// Handles `booking.priced`, which confirms a pending booking. The outcome is published, and sent to each stored reply
/// address.
struct Prices: Sendable {
    let store: BookingStore
    let counters: BookingCounters
    let logger: Logger

    func handle(_ batch: [ReceivedEvent<BookingPriced>]) async throws -> [Disposition] {
        let key = { (price: ReceivedEvent<BookingPriced>) in "event " + (price.delivery.message.messageID ?? "") }
        return try await store.locks.run(batch, key: key, handle).map { $0 ?? .setAside }
    }

    private func handle(_ batch: [ReceivedEvent<BookingPriced>], lockWait: Duration) async throws -> [Disposition?] {
        let result = try await store.applyPrices(batch.map(\.message), lockWait: lockWait)
        counters.confirmed(result.confirmed.compactMap { result.bookings[$0] })
        let groups = Set(result.bookings.values.compactMap(\.booking.partyID))
        var groupReplies = groups.isEmpty ? [] : try await store.replies(toGroups: groups, causedBy: batch[0].delivery)
        let isAnyUnknown = batch.contains { result.bookings[$0.message.bookingNumber] == nil }
        let gaps = isAnyUnknown ? try await store.gaps() : []
        var inOutbox = result.bookings.values.filter { $0.status != .pending }.map(\.booking.number)
        return batch.map { event -> Disposition in
            let (priced, delivery) = (event.message, event.delivery)
            if gaps.contains(where: { ($0.first...$0.last).contains(priced.bookingNumber) }) {
                logger.warning("received a price for a lost booking", metadata: ["request_id": "\(priced.requestID)"])
                return .done()
            }
            guard let booking = result.bookings[priced.bookingNumber], booking.requestID == priced.requestID
            else { return .retry("no booking \(priced.bookingNumber) of request \(priced.requestID) is stored") }
            // The request was inserted between the attempt to confirm it and the lookup, so the price is retried.
            if booking.status == .pending { return .retry("the booking is still being stored") }
            logger.debug(
                "booking settled",
                metadata: [
                    "request_id": "\(booking.requestID)", "booking_number": "\(booking.number)",
                    "status": "\(booking.status)",
                ])
            var replies = booking.replies(to: result.replyAddresses[booking.number], causedBy: delivery)
            var messages = booking.events(causedBy: delivery)
            // The first disposition carries what concerns the whole batch: the outbox entry and the groups' replies.
            if let first = messages.first, !inOutbox.isEmpty {
                messages[0] = first.then { [inOutbox] in await store.deleteFromOutbox(outcomes: inOutbox) }
            }
            replies += groupReplies
            groupReplies = []
            inOutbox = []
            return .done(messages, replies: replies)
        }
    }
}
