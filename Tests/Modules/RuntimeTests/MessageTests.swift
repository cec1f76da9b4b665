import CarameloAMQP
import CarameloContract
import Testing

@testable import CarameloRuntime

@Suite("Republished messages")
struct RepublishingTests {
    private func delivery(_ message: AMQPMessage, from queue: String, exchange: String) -> Delivery {
        let amqp = AMQPDelivery(
            channel: 2, tag: 1, isRedelivered: true, exchange: exchange, routingKey: "pricing.accepted",
            message: message)
        return Delivery(amqp, from: queue, epoch: 1)
    }

    @Test("name only a known encoding in their error, because each distinct text is a new kind of error")
    func encoding() {
        let details = ["ZSTD", "invented"].map { encoding in
            var message = AMQPMessage(body: [0xff])
            message.contentEncoding = encoding
            return delivery(message, from: "work", exchange: "")
                .deadLetter(reason: Unreadable.Reason.notUTF8.rawValue, detail: "no", by: "test")
                .message.headers[FailureHeader.detail]?.text
        }
        #expect(details == ["no; its content_encoding is 'zstd'", "no"])
    }

    @Test("lose their sender's priority, unless they are dead letters")
    func priority() {
        var message = AMQPMessage()
        message.priority = 9
        #expect(
            OutgoingMessage(to: "retry.1s", routingKey: "q", message: message).publication(by: "s").message.priority
                == nil)
        #expect(
            OutgoingMessage(to: "dead-letters", routingKey: "q", message: message).publication(by: "s").message.priority
                == 9)
    }

    @Test("from a queue without quarantine are complete, and marked as redelivered")
    func renewed() {
        var message = AMQPMessage(body: [1])
        message.headers = [
            "x-death": .array([]), "x-delivery-count": .int(4), "x-acquired-count": .int(5),
            FailureHeader.reason: .text("r"),
        ]
        message.expiration = "7"
        let renewed = delivery(message, from: QueueName.deadLetters, exchange: "dead-letters").renewed
        #expect((renewed.exchange, renewed.routingKey) == ("dead-letters", "pricing.accepted"))
        let again = Delivery(
            AMQPDelivery(
                channel: 2, tag: 9, isRedelivered: false, exchange: renewed.exchange, routingKey: renewed.routingKey,
                message: renewed.message), from: QueueName.deadLetters, epoch: 2)
        #expect(again.isRedelivered && again.isRepeat && again.requeueCount == 0)
        #expect(again.message.body == [1])
        #expect(
            again.message.headers == [
                "x-death": .array([]), FailureHeader.reason: .text("r"), FailureHeader.expiration: .text("7"),
            ])
        #expect(delivery(message, from: QueueName.deadLetterReplays, exchange: "").renewed.exchange == "")
    }
}

@Suite("The age of a message")
struct AgeTests {
    private func age(_ timestamp: UInt64?, arrived: Duration = .seconds(5)) -> Double {
        var message = AMQPMessage()
        message.timestamp = timestamp
        let delivery = AMQPDelivery(
            channel: 2, tag: 1, isRedelivered: false, exchange: "bookings", routingKey: "k", message: message)
        return Delivery(delivery, from: "q", epoch: 1, arrival: .now - arrived).age
    }

    @Test("begins at the publisher's timestamp")
    func published() {
        #expect(60..<80 ~= age(Timestamp.now.unixSeconds - 60))
        #expect(86_400 * 30..<86_400 * 31 ~= age(Timestamp.now.unixSeconds - 86_400 * 30))
    }

    @Test("begins at its arrival if the timestamp is missing or implausible")
    func arrived() {
        let now = Timestamp.now.unixSeconds
        for timestamp in [nil, 0, 1, now + 3_600, now * 1_000, now * 1_000_000, now / 60, .max] as [UInt64?] {
            #expect(5..<25 ~= age(timestamp), "\(String(describing: timestamp))")
        }
        // The publisher's clock is ahead, so the timestamp is later than the arrival.
        #expect(100..<120 ~= age(now - 40, arrived: .seconds(100)))
    }
}

@Suite("Bundles")
struct BundlingTests {
    private func event(_ id: String, _ cause: Delivery? = nil) -> OutgoingMessage {
        .event(
            BookingAccepted(
                requestID: id, bookingNumber: 1, occurredAt: Timestamp(milliseconds: 5_000), destination: "Bogotá",
                hasPet: false, hasPromotion: false, baseFare: 1, tax: 1, petTax: 0), causedBy: cause)
    }

    private func arrived(_ message: OutgoingMessage) -> AMQPDelivery {
        AMQPDelivery(
            channel: 2, tag: 7, isRedelivered: true, exchange: message.exchange, routingKey: message.routingKey,
            message: message.message)
    }

    @Test("unpack to the same events that were published individually")
    func unpacking() throws {
        var cause = AMQPMessage()
        cause.correlationID = "\"c\" 1"
        cause.headers["traceparent"] = .text("00-1-2-01")
        let request = AMQPDelivery(
            channel: 2, tag: 1, isRedelivered: false, exchange: "bookings", routingKey: "k", message: cause)
        let events = (1...70).map { event("r-\($0)", Delivery(request, from: "q", epoch: 1)) }
        let bundles = OutgoingMessage.bundles(of: events)
        #expect(bundles.count == 3)
        #expect(bundles.allSatisfy { $0.exchange == "event_bundles" && $0.routingKey == "bundled.booking.accepted" })
        #expect(bundles.allSatisfy { $0.isMandatory && (try? JSON.object($0.message.body)) != nil })
        let unpacked = bundles.flatMap { arrived($0).events }
        #expect(unpacked.map(\.message.body) == events.map(\.message.body))
        #expect(unpacked.map(\.message.messageID) == events.map(\.message.messageID))
        #expect(unpacked.allSatisfy { $0.message.correlationID == "\"c\" 1" && $0.message.timestamp == 5 })
        #expect(unpacked.allSatisfy { $0.message.headers["traceparent"] == .text("00-1-2-01") })
        #expect(unpacked.allSatisfy { $0.routingKey == "booking.accepted" && $0.tag == 7 && $0.isRedelivered })
    }

    @Test("contain the internal version of an event that has two versions")
    func internalBody() {
        func customer(_ name: String) -> CustomerRegistered {
            CustomerRegistered(
                requestID: "r", bookingNumber: 1, occurredAt: Timestamp(milliseconds: 0), email: "a@b",
                passengerName: name)
        }
        let event = OutgoingMessage.event(customer("told"), causedBy: nil, internalEvent: customer("kept"))
        #expect(event.message.body == JSON.encode(customer("told")))
        for events in [[event], [event, event]] {
            let bodies = OutgoingMessage.bundles(of: events).flatMap { arrived($0).events }.map(\.message.body)
            #expect(bodies == events.map { _ in JSON.encode(customer("kept")) })
        }
    }

    @Test("are not made for a single event, nor for events that no service of ours consumes")
    func alone() {
        let alone = OutgoingMessage.bundles(of: [event("r-1")])
        #expect(alone.map(\.message) == [event("r-1").message])
        #expect(arrived(alone[0]).events.map(\.message) == [event("r-1").message])
        // In quarantine there are no bundles, and several are handled together.
        #expect(Delivery(arrived(alone[0]), from: "q", epoch: 1).id == 7)
        #expect(
            OutgoingMessage.bundles(of: [OutgoingMessage(to: "x", routingKey: "y", message: AMQPMessage())]).isEmpty)
    }

    @Test("keep their unhandled events when the buffer is closed")
    func partlyHandled() async {
        let buffer = DeliveryBuffer()
        let bundle = arrived(OutgoingMessage.bundles(of: (1...5).map { event("r-\($0)") })[0])
        buffer.put(bundle.events.enumerated().map { Delivery($1, from: "q", epoch: 1, position: $0 + 1) })
        let next = AMQPDelivery(
            channel: 2, tag: 8, isRedelivered: false, exchange: "e", routingKey: "k", message: AMQPMessage())
        buffer.put([Delivery(next, from: "q", epoch: 1, position: 6)])
        #expect(await buffer.take(3)?.map(\.id) == [1, 2, 3])
        buffer.close()
        #expect(await buffer.take(3) == nil)
        #expect(buffer.takeRemaining().map(\.id) == [4, 5])
        #expect(buffer.takeRemaining().isEmpty)
    }
}

@Suite("Retries")
struct RetryScheduleTests {
    private func delivery(attempts: Int?, exchange: String) -> Delivery {
        var message = AMQPMessage(body: [1, 2])
        message.headers = ["CC": .array([.text("elsewhere")]), "mine": .int(7)]
        message.headers[FailureHeader.attempts] = attempts.map { .int(Int64($0)) }
        let amqp = AMQPDelivery(
            channel: 2, tag: 1, isRedelivered: false, exchange: exchange, routingKey: "booking.priced",
            message: message)
        return Delivery(amqp, from: "work", epoch: 1)
    }

    @Test("follow the retry schedule and end in the dead letters")
    func schedule() {
        let retrySchedule = RetrySchedule(fast: false)
        let exchanges = (0...5).map {
            delivery(attempts: $0, exchange: "").retried("why", on: retrySchedule, by: "s").exchange
        }
        #expect(exchanges == ["retry.1s", "retry.5s", "retry.30s", "retry.2min", "retry.10min", "dead-letters"])
    }

    @Test("keep body and headers, but not those that would send copies elsewhere")
    func headers() {
        let retried = delivery(attempts: nil, exchange: "bookings").retried(
            "why", on: RetrySchedule(fast: true), by: "s")
        #expect(retried.exchange == "retry.100ms")
        #expect(retried.routingKey == "work")
        #expect(retried.message.body == [1, 2])
        #expect(retried.message.headers["mine"] == .int(7))
        #expect(retried.message.headers["CC"] == nil)
        #expect(retried.message.headers[FailureHeader.routingKey] == .text("booking.priced"))
    }

    @Test("do not apply to a replayed dead letter, whose success is reported by a notice")
    func replays() {
        func delivery(in queue: String, exchange: String = "") -> Delivery {
            var message = AMQPMessage(body: [1])
            message.headers = [
                FailureHeader.replay: .text("r"), FailureHeader.letter: .text("l"), FailureHeader.attempts: .int(2),
            ]
            let amqp = AMQPDelivery(
                channel: 2, tag: 1, isRedelivered: false, exchange: exchange, routingKey: queue, message: message)
            return Delivery(amqp, from: queue, epoch: 1)
        }
        let replayed = delivery(in: QueueName.pricingAccepted)
        let failed = replayed.retried("why", on: RetrySchedule(fast: false), by: "s")
        #expect(failed.exchange == Exchange.deadLetters)
        #expect(failed.message.headers[FailureHeader.attempts] == .int(3))
        #expect(failed.message.headers[FailureHeader.replay] == .text("r"))
        #expect(replayed.replayNotice?.routingKey == QueueName.deadLetters)
        #expect(replayed.replayNotice?.message.headers[FailureHeader.letter] == .text("l"))
        // The notice does not cause another notice.
        #expect(delivery(in: QueueName.deadLetters).replayNotice == nil)
        // The same headers from an external sender are ignored, and are removed when the message is republished.
        let external = delivery(in: QueueName.pricingAccepted, exchange: "bookings")
        #expect(external.replayNotice == nil)
        let retried = external.retried("why", on: RetrySchedule(fast: false), by: "s")
        #expect(retried.exchange == "retry.1s")
        #expect(retried.message.headers[FailureHeader.replay] == nil)
    }

    @Test("don't trust the failure headers of other senders")
    func externalSenders() {
        #expect(delivery(attempts: 99, exchange: "bookings").attempts == 0)
        #expect(delivery(attempts: 2, exchange: "").attempts == 2)
    }
}

@Test("no publisher name can equal the routing key that carries all publishers' outcomes")
func keyForPublishers() {
    let key = RoutingKey.forPublishers
    #expect(Delivery.publisher(key) != key)
}
