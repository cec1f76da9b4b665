import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@Suite("Handlers of cancellations", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct CancellationHandlerTests {
    @Test("cancel a pending booking when it is confirmed, and refuse a rejected booking")
    func states() async throws {
        try await Intake.with { intake in
            let pending = SampleRequest()
            let accepted = try await intake.handle(pending.message)
            #expect(try await intake.handle(pending.cancellation).answer() == .done)
            let outcomes = try await intake.price(accepted).flatMap(\.messages)
            for key in [RoutingKey.bookingConfirmed, RoutingKey.bookingCancelled] {
                #expect(try outcomes.bodies(key).map(\.requestID) == [pending.id])
            }
            let rejected = SampleRequest(flight: "none")
            try await intake.book(rejected)
            #expect(try await intake.handle(rejected.cancellation).answer().code == .notConfirmed)
            var withoutReplyTo = rejected.cancellation
            withoutReplyTo.message.replyTo = nil
            let disposition = try await intake.handle(withoutReplyTo)
            #expect(!disposition.isStored && disposition.deadLetterReason == nil)
        }
    }

    @Test("wait for an unknown booking, then reply not_found, or dead-letter a command without reply_to")
    func unknown() async throws {
        try await Intake.with { intake async throws in
            var batch = [SampleRequest().cancellation, SampleRequest().cancellation]
            batch[1].message.replyTo = nil
            #expect(try await intake.handle(batch).allSatisfy(\.isStored))
            try await intake.ageInbox()
            let dispositions = try await intake.executeInbox().map(\.disposition)
            try #require(dispositions.count == 2)
            #expect(try dispositions[0].answer().code == .notFound)
            #expect(dispositions[1].deadLetterReason == "not_found")
        }
    }

    @Test("cancel a group as a whole, also while it is pending")
    func groups() async throws {
        try await Intake.with { intake in
            try await intake.schedule("F1", seats: 9)
            for (group, isPending) in [("g1", true), ("g2", false)] {
                let members = (0..<2).map { _ in String(decoding: SampleRequest(flight: "F1").body, as: UTF8.self) }
                let body = #"{"group_id": "\#(group)", "requests": [\#(members.joined(separator: ", "))]}"#
                let accepted = try await intake.handle(SampleMessage("booking.group", body))
                if !isPending { try await intake.price(accepted) }
                #expect(try await intake.seatsTaken("F1") == 2)
                for _ in 1...2 {
                    #expect(try await intake.ask("booking.group_cancel", #"{"group_id": "\#(group)"}"#) == .done)
                }
                if isPending { try await intake.price(accepted) }
                #expect(try await intake.seatsTaken("F1") == 0)
            }
            #expect(try await intake.selectInt("SELECT count(*) FROM bookings WHERE status = 'cancelled'") == 4)
            try await intake.handle(SampleMessage("booking.group_cancel", #"{"group_id": "g9"}"#))
            try await intake.ageInbox()
            #expect(try await intake.inboxReplies().map(\.code) == [.notFound])
        }
    }

    private enum Step { case request, price, cancel }

    @Test("give the same result for every order of request, price and cancellation, each sent twice")
    func expensiveOrders() async throws {
        try await Intake.with { intake in
            let kept = ordersWithDuplicates([Step.request, .price])
            let orders = kept + ordersWithDuplicates([Step.request, .price, .cancel])
            var bodies: [String?: Set<[UInt8]>] = [:]
            for (index, order) in orders.enumerated() {
                // With a known number the price can come before its request.
                let number = try await intake.selectInt(
                    "SELECT setval('bookings_number_seq', \(index * 10 + 10), false)")
                var request = SampleRequest()
                request.email = "p\(index)@example.com"
                let accepted = BookingAccepted(
                    requestID: request.id, bookingNumber: number, occurredAt: .now, destination: request.destination,
                    hasPet: false, hasPromotion: false, baseFare: 32_000_000, tax: 2_560_000, petTax: 0)
                let price = SampleMessage(BookingPriced(accepted, price: accepted.price))
                var waiting = order.map {
                    $0 == .request ? request.message : $0 == .price ? price : request.cancellation
                }
                while !waiting.isEmpty {
                    var message = waiting.removeFirst()
                    let disposition = try await intake.deliver([message])[0]
                    let messages =
                        try await disposition.messages + intake.executeInbox().flatMap(\.disposition.messages)
                    for sent in messages where sent.exchange == Exchange.bookingNotifications {
                        bodies[sent.message.messageID, default: []].insert(sent.message.body)
                    }
                    guard disposition.isRetry else { continue }
                    message.attempts += 1
                    try #require(message.attempts < 3, "\(order)")
                    waiting.append(message)
                }
            }
            let cancelled = orders.count - kept.count
            #expect(try await intake.selectInt("SELECT count(*) FROM bookings") == orders.count)
            #expect(try await intake.selectInt("SELECT count(*) FROM bookings WHERE status = 'cancelled'") == cancelled)
            #expect(
                try await intake.selectInt("SELECT sum(points)::bigint FROM customers") == orders.count * 500 + kept
                    .count
                    * 34)
            #expect(try await intake.selectInt("SELECT sum(bookings)::bigint FROM customers") == kept.count)
            #expect(bodies.count == orders.count + cancelled && bodies.values.allSatisfy { $0.count == 1 })
        }
    }
}
