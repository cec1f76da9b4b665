/// The routing keys of all messages. Each key is also the AMQP `type` of its message.
public enum RoutingKey {
    /// The command that books one passenger (``BookingRequest``).
    public static let bookingRequest = "booking.request"
    /// The command that cancels a booking (``BookingCancel``).
    public static let bookingCancel = "booking.cancel"
    /// The command that backfills a booking from another system (``BookingRecord``).
    public static let bookingRecord = "booking.record"
    /// The command that books all requests of a group, or none (``BookingGroup``).
    public static let bookingGroup = "booking.group"
    /// The command that cancels all bookings of a group (``GroupCancel``).
    public static let bookingGroupCancel = "booking.group_cancel"
    /// The command that registers or changes a destination (``DestinationSet``).
    public static let destinationSet = "destination.set"
    /// The command that registers or changes a flight (``FlightSchedule``).
    public static let flightSchedule = "flight.schedule"
    /// The command that changes the times of a flight (``FlightReschedule``).
    public static let flightReschedule = "flight.reschedule"
    /// The command that sets a publisher's terms (``PublisherSet``).
    public static let publisherSet = "publisher.set"
    /// The command that replaces the tariff (``TariffSet``).
    public static let tariffSet = "tariff.set"

    /// The command that corrects a confirmed booking (``BookingChange``).
    public static let bookingChange = "booking.change"
    /// The command that stores a passenger's comment (``BookingComment``).
    public static let bookingComment = "booking.comment"
    /// The command that cancels a flight (``FlightCancel``).
    public static let flightCancel = "flight.cancel"
    /// The command that erases a person's data (``CustomerForget``).
    public static let customerForget = "customer.forget"
    /// The command that mails a booking's current state (``BookingResend``).
    public static let bookingResend = "booking.resend"
    /// The command that holds seats and fares while a customer pays (``SeatHold``).
    public static let seatsHold = "seats.hold"
    /// The command that releases the unused seats of a hold (``SeatRelease``).
    public static let seatsRelease = "seats.release"
    /// The command that changes several bookings of a trip (``TripChange``).
    public static let tripChange = "trip.change"
    /// The command that cancels several bookings of a trip (``TripCancel``).
    public static let tripCancel = "trip.cancel"
    /// The command that replaces bookings of a trip with new bookings (``TripExchange``).
    public static let tripExchange = "trip.exchange"

    /// The query for all bookings of a trip (``TripQuery``).
    public static let queryTrip = "query.trip"
    /// The query for the ledger of sales and refunds (``SalesQuery``).
    public static let querySales = "query.sales"
    /// The query for the ledger's sums by route (``RevenueQuery``).
    package static let queryRevenue = "query.revenue"
    /// The query for the ledger's sums and the flights' loads by date of travel (``LoadsQuery``).
    package static let queryLoads = "query.loads"
    /// The search for bookings by number, id, e-mail address or name (``FindQuery``).
    public static let queryFind = "query.find"
    /// The query for a booking's history (``HistoryQuery``).
    public static let queryHistory = "query.history"
    /// The query for a flight's passengers (``PassengersQuery``).
    public static let queryPassengers = "query.passengers"
    /// The query for the audit log of a destination or a flight (``ChangesQuery``).
    public static let queryChanges = "query.changes"
    /// The query for passengers' comments (``CommentsQuery``).
    public static let queryComments = "query.comments"
    /// The internal query for the comment statistics of a report (``ReportQuery``).
    public static let queryOpinions = "query.opinions"
    /// The query for one booking (``BookingQuery``).
    public static let queryBooking = "query.booking"
    /// The query for a list of bookings (``BookingsQuery``).
    public static let queryBookings = "query.bookings"
    /// The query for one destination (``DestinationQuery``).
    public static let queryDestination = "query.destination"
    /// The query for all destinations (``DestinationsQuery``).
    public static let queryDestinations = "query.destinations"
    /// The query for one flight (``FlightQuery``).
    public static let queryFlight = "query.flight"
    /// The search for flights (``FlightsQuery``).
    public static let queryFlights = "query.flights"
    /// The query for the price of a booking (``QuoteRequest``).
    public static let queryQuote = "query.quote"
    /// The query for the tariff (``TariffQuery``).
    public static let queryTariff = "query.tariff"
    /// The query for a current or former tariff with its author (``TariffRevisionQuery``).
    package static let queryTariffRevision = "query.tariff_revision"
    /// The query for the changes that a tariff would cause (``TariffPreviewQuery``).
    package static let queryTariffPreview = "query.tariff_preview"
    /// The query for the price steps of flights (``PricesQuery``).
    package static let queryPrices = "query.prices"
    /// The query for the publishers' terms (``PublishersQuery``).
    package static let queryPublishers = "query.publishers"
    /// The query for the publishers that hold seats on a flight (``HoldersQuery``).
    package static let queryHolders = "query.holders"
    /// The query for the statistics (``ReportQuery``).
    public static let queryReport = "query.report"
    /// The query for a forecast of bookings (``ForecastQuery``).
    public static let queryForecast = "query.forecast"
    /// The query for recommendations on candy purchases and fares (``AdviceQuery``).
    public static let queryAdvice = "query.advice"
    /// The query that sends a question in plain language to the assistant (``AskQuery``).
    public static let queryAsk = "query.ask"
    /// The query for a customer's loyalty points (``CustomerQuery``).
    public static let queryCustomer = "query.customer"
    /// The internal query for the bookings that a passenger may already have (`AlikeQuery`).
    public static let queryAlike = "query.alike"
    /// The internal query for the counts and checksums of the stored outcomes (`SettledQuery`).
    public static let querySettled = "query.settled"

    /// The event for a request that is stored and pending (`BookingAccepted`).
    public static let bookingAccepted = "booking.accepted"
    /// The event for an accepted request that has been priced (`BookingPriced`).
    public static let bookingPriced = "booking.priced"
    /// The event for a confirmed booking (``BookingOutcome``).
    public static let bookingConfirmed = "booking.confirmed"
    /// The event for a rejected request (``BookingOutcome``).
    public static let bookingRejected = "booking.rejected"
    /// The event for the cancellation of a confirmed booking (``BookingOutcome``).
    public static let bookingCancelled = "booking.cancelled"
    /// The event for a change to a confirmed booking (``BookingChanged``).
    public static let bookingChanged = "booking.changed"
    /// The event for a backfilled booking, or for its cancellation (``BookingOutcome``). Customers are not notified.
    public static let bookingRecorded = "booking.recorded"
    /// The event for the candies of a confirmed booking (``CandyAccounted``).
    public static let candyAccounted = "candy.accounted"
    /// The event for the loyalty points of a confirmed booking (``LoyaltyAwarded``).
    public static let loyaltyAwarded = "loyalty.awarded"
    /// The event for a dead letter with a kind of error that no unresolved dead letter has (`LetterGroupOpened`).
    public static let letterGroupOpened = "dead-letter.group.opened"
    /// The event for the first confirmed booking of an e-mail address (``CustomerRegistered``).
    public static let customerRegistered = "customer.registered"

    /// The internal message with which booking-intake sends a checkpoint to stats and candy-accounting
    /// (`FiguresCheckpoint`).
    public static let figuresSettled = "figures.settled"
    /// The internal message with which candy-accounting forwards a checkpoint to stats, with the age limit for candies
    /// added (`FiguresCheckpoint`).
    public static let figuresCheckpoint = "figures.checkpoint"
    /// The internal message with which stats asks booking-intake to republish outcomes (`RebuildRequest`).
    public static let figuresReplay = "figures.replay"
    /// The internal message with which booking-intake republishes outcomes for a rebuild (`RebuildBookings`).
    public static let bookingReplayed = "booking.replayed"
    /// The internal message with which candy-accounting republishes candies for a rebuild (`RebuildCandies`).
    public static let candyReplayed = "candy.replayed"
    /// The internal message with which booking-intake reports an erasure to dead-letter (`CustomerForgotten`).
    public static let customerForgotten = "customer.forgotten"
    /// The internal message with which dead-letter closes an erasure in booking-intake (``ErasureCompleted``).
    package static let erasureCompleted = "erasure.completed"
    /// The internal message with which booking-intake asks notifier to send a booking's mail again.
    public static let mailRequested = "mail.requested"
    /// The internal message with which notifier reports delivery results to booking-intake.
    public static let mailReported = "mail.reported"
    /// The internal message with which a service hands a refused event to booking-intake (``RefusedEvent``).
    package static let eventRefused = "event.refused"
    /// The internal message with which booking-intake forwards a quote query to pricing (`QuoteFared`).
    public static let quoteFared = "quote.fared"
    /// The internal query with which booking-intake asks pricing for offers (``PricingTask``).
    package static let tariffOffers = "tariff.offers"
    /// The internal message with which booking-intake forwards `query.prices` to pricing (``PricingTask``).
    package static let tariffSteps = "tariff.steps"
    /// The internal message with which booking-intake forwards `query.tariff_preview` to pricing (``PricingTask``).
    package static let tariffComparison = "tariff.comparison"
}

extension RoutingKey {
    /// Returns `KEY.PUBLISHER`, the form of a command's or query's key that acts in a publisher's name.
    public static func own(_ query: String, of publisher: String) -> String { "\(query).\(publisher)" }

    /// Returns the publisher in a key that ``own(_:of:)`` has built from `query`; nil for any other key.
    public static func publisher(in key: String, query: String) -> String? {
        guard key.hasPrefix(query), key.utf8.dropFirst(query.utf8.count).first == UInt8(ascii: ".") else { return nil }
        return String(key.utf8.dropFirst(query.utf8.count + 1))
    }

    /// Whether `key` is a plain routing key whose form `KEY.PUBLISHER` restricts the message. Aliases do not count.
    package static func hasPublisherForm(_ key: String) -> Bool {
        RouteTable.find(key).map { $0.route.named?.isAlias == false && $0.publisher == nil } ?? false
    }

    /// Whether `key` is a plain routing key that a publisher's user may send only as `KEY.PUBLISHER`.
    package static func needsPublisherName(_ key: String) -> Bool {
        guard let (route, publisher) = RouteTable.find(key), publisher == nil else { return false }
        return route.named?.senders.contains(.publisher) == true && !route.senders.contains(.publisher)
    }

    /// Splits the key of a command or of `query.booking` into the plain key and the publisher's name, which is nil for
    /// a plain key. Any other key is returned unchanged.
    public static func split(_ key: String) -> (key: String, publisher: String?) {
        guard let (route, publisher) = RouteTable.find(key), route.kind == .command || route.key == queryBooking else {
            return (key, nil)
        }
        return (route.key, publisher)
    }

    /// Returns whether a binding key matches a routing key. The only supported wildcard is a final `*`.
    public static func binding(_ binding: String, matches key: String) -> Bool {
        guard binding.hasSuffix(".*") else { return binding == key }
        let rest = key.utf8.dropFirst(binding.utf8.count - 1)
        return key.hasPrefix(binding.dropLast()) && !rest.contains(UInt8(ascii: "."))
    }

    /// An additional (BCC) routing key of outcomes, by which the exchange `event_bundles` forwards them to
    /// `booking_outcomes`.
    ///
    /// The broker also matches this key against the bindings of `booking_outcomes`. A publisher's name cannot contain
    /// `/`, so no publisher is permitted to bind this key and receive the outcomes of all publishers.
    public static let forPublishers = "for/publishers"
}

/// The names of the AMQP exchanges.
public enum Exchange {
    /// The topic exchange to which commands and queries are published. It also carries events.
    public static let bookings = "bookings"
    /// The fanout exchange with the confirmations, rejections, cancellations and changes of all publishers' bookings.
    public static let bookingNotifications = "booking_notifications"
    /// The topic exchange with the same events as ``bookingNotifications``, keyed by publisher and event, such as
    /// `shop-7.confirmed`.
    public static let bookingOutcomes = "booking_outcomes"
    /// The topic exchange on which Caramelo's services receive events, with the keys of ``RoutingKey/bundled(_:)``.
    public static let eventBundles = "event_bundles"
    /// The fanout exchange for `customer.registered`.
    public static let customerEvents = "customer_events"
    /// The topic exchange for the messages that could not be processed. The routing key is the name of the queue in
    /// which the message failed.
    public static let deadLetters = "dead-letters"
    /// The exchange for commands, queries and events, under a name that the generic runtime can use.
    @usableFromInline package static let main = bookings
}
