import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloTime

/// The handlers of the queries that read the database.
struct Queries: Sendable {
    let store: BookingStore
    /// Has the time zone of the days in lists.
    let clock: LocalClock

    var handlers: [Handler] {
        [
            Handler(\.queryBooking, booking),
            Handler(\.queryBookings, bookings),
            Handler(\.queryTrip) { $0.reply(ifFound: try await store.trip($0.message, for: $0.publisher)) },
            Handler(\.querySales, sales),
            Handler(\.queryRevenue) { $0.reply(try await Ledger($0.message.ledger, clock).revenue(in: store)) },
            Handler(\.queryFind) { $0.reply(try await Search(store: store).page($0.message)) },
            Handler(\.queryHistory) { $0.reply(ifFound: try await store.history($0.message, for: $0.publisher)) },
            Handler(\.queryQuote, quote),
            Handler(\.queryDestination) { $0.reply(ifFound: try await store.destination($0.message.destination)) },
            Handler(\.queryDestinations, destinations),
            Handler(\.queryFlight) { $0.reply(ifFound: try await store.flight($0.message.flightID)?.reply) },
            Handler(\.queryFlights) { $0.reply(try await store.flights($0.message, clock)) },
            Handler(\.queryPassengers) { $0.reply(ifFound: try await store.passengers($0.message)) },
            Handler(\.queryChanges) { $0.reply(try await store.auditLog($0.message)) },
            Handler(\.queryComments) { $0.reply(try await store.comments($0.message, clock)) },
            Handler(\.queryOpinions) { $0.reply(try await store.opinions($0.message, clock)) },
            Handler(\.queryCustomer) { $0.reply(ifFound: try await store.customer($0.message)) },
            Handler(\.queryAlike) {
                $0.reply(AlikeAnswer(bookings: try await store.possibleDuplicates(of: $0.message.rows)))
            },
            Handler(\.querySettled, settled),
        ]
    }

    private func booking(_ query: Received<BookingQuery>) async throws -> Verdict {
        let booking = try await store.booking(query.message.requestID)
        let isVisible = query.publisher == nil || booking?.publisher == query.publisher
        if isVisible, query.message.withTrip == true, let booking, case .decided(var outcome) = booking.reply {
            outcome.trip = try await store.tripMembers(of: booking, at: query.message.tripAt)
            return query.reply(outcome)
        }
        return query.reply(ifFound: isVisible ? booking?.reply : nil)
    }

    private func bookings(_ query: Received<BookingsQuery>) async throws -> Verdict {
        var filter = query.message
        if let publisher = query.publisher { filter.publisher = publisher }
        return query.reply(try await store.bookings(filter, clock))
    }

    private func sales(_ query: Received<SalesQuery>) async throws -> Verdict {
        var filter = query.message
        if let publisher = query.publisher { filter.publisher = publisher }
        return query.reply(try await Ledger(filter, clock).page(in: store))
    }

    private func destinations(_ query: Received<DestinationsQuery>) async throws -> Verdict {
        var list =
            if let after = query.message.after {
                try await store.destinationPage(after: after)
            } else {
                DestinationList(destinations: try await store.destinations())
            }
        list.currency = store.sale.currency.code
        list.timeZone = clock.name
        return query.reply(list)
    }

    private func settled(_ query: Received<SettledQuery>) async throws -> Verdict {
        let last = try await store.lastBooking()
        let chunk = query.message.chunk
        var answer = SettledAnswer(lastBooking: last, settled: try await store.settled(chunk: chunk))
        let next = try await store.firstBooking(from: (chunk + 1) * SettledChunk.size)
        answer.nextChunk = next.map { $0 / SettledChunk.size }
        return query.reply(answer)
    }

    /// Forwards a quote to pricing, with the current fare and taxes. A quote for a flight gets its reply here, because
    /// earlier versions of pricing would not say whether the flight can be booked.
    private func quote(_ query: Received<QuoteRequest>) async throws -> Verdict {
        let request = query.message
        guard let destination = try await store.destination(request.destination) else {
            throw CommandReply.failed(.unknownDestination, "'\(request.destination)' is not registered")
        }
        let fared = QuoteFared(request, destination)
        guard let flightID = request.flightID else {
            let delivery = query.delivery
            return .done([
                .between(services: RoutingKey.quoteFared, fared, causedBy: delivery, replyTo: delivery.message.replyTo)
            ])
        }
        let flight = try await store.flight(flightID)
        let refusal = SeatDemand(destination: request.destination).refusal(by: flight)
        let fare = refusal == .wrongDestination ? nil : flight?.fare
        let price = fare?.price(hasPet: request.hasPet, hasPromotion: request.hasPromotion) ?? fared.price
        var quote = Quote(destination: fared.destination, price: price, flightID: flightID)
        quote.currency = destination.currency
        quote.rawReason = refusal?.rawValue
        return query.reply(quote)
    }
}
