/// Routing keys, which are also the `type` of the messages.
public enum RoutingKey {
    /// Command: book (``BookingRequest``).
    public static let bookingRequest = "booking.request"
    /// Command: cancel a booking (``BookingCancel``).
    public static let bookingCancel = "booking.cancel"
    /// Command: backfill a booking that another system has confirmed (``BookingRecord``).
    public static let bookingRecord = "booking.record"
    /// Command: book all requests of a group, or none (``BookingGroup``).
    public static let bookingGroup = "booking.group"
    /// Command: cancel all bookings of a group (``GroupCancel``).
    public static let bookingGroupCancel = "booking.group_cancel"
    /// Command: register or change a destination (``DestinationSet``).
    public static let destinationSet = "destination.set"
    /// Command: register or change a flight (``FlightSchedule``).
    public static let flightSchedule = "flight.schedule"

    /// Command: correct a confirmed booking (``BookingChange``).
    public static let bookingChange = "booking.change"
    /// Command: keep what a passenger writes (``BookingComment``).
    public static let bookingComment = "booking.comment"
    /// Command: end a flight (``FlightCancel``).
    public static let flightCancel = "flight.cancel"
    /// Command: erase a person's data from their bookings (``CustomerForget``).
    public static let customerForget = "customer.forget"
    /// Command: mail a booking as it is now (``BookingResend``).
    public static let bookingResend = "booking.resend"
    /// Command: hold seats and fares while a customer pays (``SeatHold``).
    public static let seatsHold = "seats.hold"
    /// Command: release the unused seats of a hold (``SeatRelease``).
    public static let seatsRelease = "seats.release"
    /// Command: change several bookings of a trip (``TripChange``).
    public static let tripChange = "trip.change"
    /// Command: cancel several bookings of a trip (``TripCancel``).
    public static let tripCancel = "trip.cancel"
    /// Command: replace bookings of a trip with new bookings (``TripExchange``).
    public static let tripExchange = "trip.exchange"

    /// Query: all bookings of a trip (``TripQuery``).
    public static let queryTrip = "query.trip"
    /// Query: the ledger of sales and refunds (``SalesQuery``).
    public static let querySales = "query.sales"
    /// Query: the sums of the ledger for each route (``RevenueQuery``).
    package static let queryRevenue = "query.revenue"
    /// Query: bookings by number, id, address or name (``FindQuery``).
    public static let queryFind = "query.find"
    /// Query: what has happened to a booking (``HistoryQuery``).
    public static let queryHistory = "query.history"
    /// Query: who has a seat on a flight (``PassengersQuery``).
    public static let queryPassengers = "query.passengers"
    /// Query: who has changed a fare or a flight (``ChangesQuery``).
    public static let queryChanges = "query.changes"
    /// Query: what passengers write (``CommentsQuery``).
    public static let queryComments = "query.comments"
    /// Query: the statistics of the comments for a report (``ReportQuery``).
    public static let queryOpinions = "query.opinions"
    /// Query: one booking (``BookingQuery``).
    public static let queryBooking = "query.booking"
    /// Query: a list of bookings (``BookingsQuery``).
    public static let queryBookings = "query.bookings"
    /// Query: one destination (``DestinationQuery``).
    public static let queryDestination = "query.destination"
    /// Query: every destination (``DestinationsQuery``).
    public static let queryDestinations = "query.destinations"
    /// Query: one flight (``FlightQuery``).
    public static let queryFlight = "query.flight"
    /// Query: a list of flights (``FlightsQuery``).
    public static let queryFlights = "query.flights"
    /// Query: what a booking would cost (``QuoteRequest``).
    public static let queryQuote = "query.quote"
    /// Query: the statistics (``ReportQuery``).
    public static let queryReport = "query.report"
    /// Query: the bookings that are expected (``ForecastQuery``).
    public static let queryForecast = "query.forecast"
    /// Query: candies to buy, and fares to change (``AdviceQuery``).
    public static let queryAdvice = "query.advice"
    /// Query: a question in somebody's own words (``AskQuery``).
    public static let queryAsk = "query.ask"
    /// Query: one customer (``CustomerQuery``).
    public static let queryCustomer = "query.customer"
    /// Query: which rows look like bookings that are there already (``AlikeQuery``).
    public static let queryAlike = "query.alike"
    /// Query: how much is settled (``SettledQuery``).
    public static let querySettled = "query.settled"

    /// Event: a request is stored and pending (``BookingAccepted``).
    public static let bookingAccepted = "booking.accepted"
    /// Event: an accepted request has its price (``BookingPriced``).
    public static let bookingPriced = "booking.priced"
    /// Event: a booking's final outcome (``BookingOutcome``).
    public static let bookingConfirmed = "booking.confirmed"
    /// Event: a booking's final outcome (``BookingOutcome``).
    public static let bookingRejected = "booking.rejected"
    /// Event: a confirmed booking is cancelled (``BookingOutcome``).
    public static let bookingCancelled = "booking.cancelled"
    /// Event: a confirmed booking has changed (``BookingChanged``).
    public static let bookingChanged = "booking.changed"
    /// Event: a booking was backfilled by `booking.record`, or such a booking was cancelled (``BookingOutcome``).
    /// Customers are not notified.
    public static let bookingRecorded = "booking.recorded"
    /// Event: the candies of a confirmed booking (``CandyAccounted``).
    public static let candyAccounted = "candy.accounted"
    /// Event: the points of a confirmed booking (``LoyaltyAwarded``).
    public static let loyaltyAwarded = "loyalty.awarded"
    /// Event: a dead letter has a kind of error that no open letter has (``LetterGroupOpened``).
    public static let letterGroupOpened = "dead-letter.group.opened"
    /// Event: an e-mail address has its first confirmed booking (``CustomerRegistered``).
    public static let customerRegistered = "customer.registered"

    /// From booking-intake to stats and candy-accounting: the number of settled bookings (``FiguresCheckpoint``).
    public static let figuresSettled = "figures.settled"
    /// From candy-accounting to stats: the same, with the number of bookings that get candies.
    public static let figuresCheckpoint = "figures.checkpoint"
    /// From stats to booking-intake: what to replay (``RebuildRequest``).
    public static let figuresReplay = "figures.replay"
    /// From booking-intake to stats and candy-accounting: bookings once more (``RebuildBookings``).
    public static let bookingReplayed = "booking.replayed"
    /// From candy-accounting to stats: candies once more (``RebuildCandies``).
    public static let candyReplayed = "candy.replayed"
    /// From booking-intake to dead-letter: which letters have an address (``CustomerForgotten``)?
    public static let customerForgotten = "customer.forgotten"
    /// From booking-intake to notifier: mail a booking again (``MailRequest``).
    public static let mailRequested = "mail.requested"
    /// From notifier to booking-intake: mails were sent or refused (``MailReports``).
    public static let mailReported = "mail.reported"
    /// From any service to booking-intake: a listener's queue has refused an event (``RefusedEvent``).
    package static let eventRefused = "event.refused"
    /// From booking-intake to pricing: a quote with its destination's fare and taxes (``QuoteFared``).
    public static let quoteFared = "quote.fared"
}

extension RoutingKey {
    /// The key with which a publisher queries only its own bookings.
    public static func own(_ query: String, of publisher: String) -> String { "\(query).\(publisher)" }

    /// The publisher that a query by ``own(_:of:)`` is about; nil for any other key.
    public static func publisher(in key: String, query: String) -> String? {
        guard key.hasPrefix(query), key.utf8.dropFirst(query.utf8.count).first == UInt8(ascii: ".") else { return nil }
        return String(key.utf8.dropFirst(query.utf8.count + 1))
    }

    /// Whether publishers' users send a command or query by ``own(_:of:)``.
    package static func hasPublisherForm(_ key: String) -> Bool {
        RouteTable.find(key).map { $0.route.named != nil && $0.publisher == nil } ?? false
    }

    /// Splits the key of a command or of `query.booking` into the plain key and the publisher's name. Other keys stay
    /// whole.
    public static func split(_ key: String) -> (key: String, publisher: String?) {
        guard let (route, publisher) = RouteTable.find(key), route.kind == .command || route.key == queryBooking else {
            return (key, nil)
        }
        return (route.key, publisher)
    }

    /// Whether a binding key matches a routing key. The binding may have one `*`, at its end.
    public static func binding(_ binding: String, matches key: String) -> Bool {
        guard binding.hasSuffix(".*") else { return binding == key }
        let rest = key.utf8.dropFirst(binding.utf8.count - 1)
        return key.hasPrefix(binding.dropLast()) && !rest.contains(UInt8(ascii: "."))
    }

    /// The second routing key of outcomes on `event_bundles`, which forwards them to `booking_outcomes`. It is matched
    /// there too. The `/` keeps it from being a publisher's name, so no publisher may bind it to get everybody's
    /// outcomes.
    public static let forPublishers = "for/publishers"
}

/// The exchanges (contract, "Broker").
public enum Exchange {
    /// Topic: commands, queries and events, by routing key.
    public static let bookings = "bookings"
    /// Fanout: every final outcome and cancellation.
    public static let bookingNotifications = "booking_notifications"
    /// Topic: the same by publisher and status, such as `shop-7.confirmed`.
    public static let bookingOutcomes = "booking_outcomes"
    /// Topic: events for our own services, in bundles, by ``RoutingKey/bundled(_:)``.
    public static let eventBundles = "event_bundles"
    /// Fanout: `customer.registered`.
    public static let customerEvents = "customer_events"
    /// Topic: messages that could not be processed. The routing key is the queue they came from.
    public static let deadLetters = "dead-letters"
    /// The exchange for commands, queries and events, under a name that the generic runtime can use.
    @usableFromInline package static let main = bookings
}
