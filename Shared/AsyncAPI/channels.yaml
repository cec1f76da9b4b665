# The channels that other systems use: the exchanges with their routing keys, and the queues for replies.
# Routing keys of the exchange `bookings`: commands.
bookingRequest:
  address: booking.request
  description: Request a booking.
  messages:
    bookingRequest: {$ref: 'requests.yaml#/bookingRequest'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
bookingCancel:
  address: booking.cancel
  description: Cancel a booking.
  messages:
    bookingCancel: {$ref: 'requests.yaml#/bookingCancel'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
bookingOwnCancel:
  address: booking.cancel.*
  description: The same for a publisher, whose name stands for the *, and for its own bookings only.
  messages:
    bookingCancel: {$ref: 'requests.yaml#/bookingCancel'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
bookingChange:
  address: booking.change
  description: Correct a confirmed booking.
  messages:
    bookingChange: {$ref: 'requests.yaml#/bookingChange'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
bookingOwnChange:
  address: booking.change.*
  description: The same for a publisher, whose name stands for the *, and for its own bookings only.
  messages:
    bookingChange: {$ref: 'requests.yaml#/bookingChange'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
bookingComment:
  address: booking.comment
  description: What a passenger writes about a confirmed booking.
  messages:
    bookingComment: {$ref: 'requests.yaml#/bookingComment'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
bookingOwnComment:
  address: booking.comment.*
  description: The same for a publisher, whose name stands for the *, and for its own bookings only.
  messages:
    bookingComment: {$ref: 'requests.yaml#/bookingComment'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
bookingGroup:
  address: booking.group
  description: Book all of several requests, or none.
  messages:
    bookingGroup: {$ref: 'requests.yaml#/bookingGroup'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
bookingGroupCancel:
  address: booking.group_cancel
  description: Cancel all bookings of a group.
  messages:
    bookingGroupCancel: {$ref: 'requests.yaml#/bookingGroupCancel'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
bookingOwnGroupCancel:
  address: booking.group_cancel.*
  description: The same for a publisher, whose name stands for the *, and for its own bookings only.
  messages:
    bookingGroupCancel: {$ref: 'requests.yaml#/bookingGroupCancel'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
bookingRecord:
  address: booking.record
  description: Bring in a booking that another system has confirmed; for operators.
  messages:
    bookingRecord: {$ref: 'requests.yaml#/bookingRecord'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
destinationSet:
  address: destination.set
  description: >-
    Register or change a destination. Bookings to one whose name begins with `caramelo-test-` count only in the reports of that
    destination.
  messages:
    destinationSet: {$ref: 'requests.yaml#/destinationSet'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
flightSchedule:
  address: flight.schedule
  description: Register or change a flight.
  messages:
    flightSchedule: {$ref: 'requests.yaml#/flightSchedule'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
flightCancel:
  address: flight.cancel
  description: Cancel a flight; its passengers move to another one or are cancelled.
  messages:
    flightCancel: {$ref: 'requests.yaml#/flightCancel'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
customerForget:
  address: customer.forget
  description: Erase a person's data (GDPR).
  messages:
    customerForget: {$ref: 'requests.yaml#/customerForget'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
bookingResend:
  address: booking.resend
  description: Mail a booking again; for operators.
  messages:
    bookingResend: {$ref: 'requests.yaml#/bookingResend'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
# Queries.
queryBooking:
  address: query.booking
  description: One booking.
  messages:
    queryBooking: {$ref: 'requests.yaml#/queryBooking'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryOwnBooking:
  address: query.booking.*
  description: The same for a publisher, whose name stands for the *, and for its own bookings only.
  messages:
    queryBooking: {$ref: 'requests.yaml#/queryBooking'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryDestination:
  address: query.destination
  description: One destination.
  messages:
    queryDestination: {$ref: 'requests.yaml#/queryDestination'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryDestinations:
  address: query.destinations
  description: Every destination.
  messages:
    queryDestinations: {$ref: 'requests.yaml#/queryDestinations'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryFlight:
  address: query.flight
  description: One flight.
  messages:
    queryFlight: {$ref: 'requests.yaml#/queryFlight'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryFlights:
  address: query.flights
  description: Flights by departure, in pages.
  messages:
    queryFlights: {$ref: 'requests.yaml#/queryFlights'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryBookings:
  address: query.bookings
  description: Bookings by number, in pages.
  messages:
    queryBookings: {$ref: 'requests.yaml#/queryBookings'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryOwnBookings:
  address: query.bookings.*
  description: The same for one publisher, whose name stands for the *; whatever the body says, the reply is about its bookings only.
  messages:
    queryBookings: {$ref: 'requests.yaml#/queryBookings'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryQuote:
  address: query.quote
  description: What a booking would cost.
  messages:
    queryQuote: {$ref: 'requests.yaml#/queryQuote'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryReport:
  address: query.report
  description: The statistics.
  messages:
    queryReport: {$ref: 'requests.yaml#/queryReport'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryOwnReport:
  address: query.report.*
  description: The same for one publisher, whose name stands for the *; whatever the body says, the reply is about its bookings only.
  messages:
    queryReport: {$ref: 'requests.yaml#/queryReport'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryForecast:
  address: query.forecast
  description: The bookings that are expected.
  messages:
    queryForecast: {$ref: 'requests.yaml#/queryForecast'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryAdvice:
  address: query.advice
  description: Candies to buy, and fares to change.
  messages:
    queryAdvice: {$ref: 'requests.yaml#/queryAdvice'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryAsk:
  address: query.ask
  description: Questions in Spanish or English.
  messages:
    queryAsk: {$ref: 'requests.yaml#/queryAsk'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryCustomer:
  address: query.customer
  description: One customer.
  messages:
    queryCustomer: {$ref: 'requests.yaml#/queryCustomer'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryFind:
  address: query.find
  description: Bookings by number, id, address or name.
  messages:
    queryFind: {$ref: 'requests.yaml#/queryFind'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryHistory:
  address: query.history
  description: What has happened to a booking.
  messages:
    queryHistory: {$ref: 'requests.yaml#/queryHistory'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryOwnHistory:
  address: query.history.*
  description: The same for a publisher, whose name stands for the *, and for its own bookings only.
  messages:
    queryHistory: {$ref: 'requests.yaml#/queryHistory'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryPassengers:
  address: query.passengers
  description: Who has a seat on a flight.
  messages:
    queryPassengers: {$ref: 'requests.yaml#/queryPassengers'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryChanges:
  address: query.changes
  description: Who has changed a fare or a flight.
  messages:
    queryChanges: {$ref: 'requests.yaml#/queryChanges'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryComments:
  address: query.comments
  description: What passengers write.
  messages:
    queryComments: {$ref: 'requests.yaml#/queryComments'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
queryOpinions:
  address: query.opinions
  description: 'From stats to booking-intake: the statistics of the comments for a report.'
  messages:
    queryOpinions: {$ref: 'requests.yaml#/queryOpinions'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
  x-internal: true
queryAlike:
  address: query.alike
  description: 'From bookings import to booking-intake: which rows look like bookings that are there already.'
  messages:
    queryAlike: {$ref: 'requests.yaml#/queryAlike'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
  x-internal: true
queryHealthBookingIntake:
  address: query.health.booking-intake
  description: 'From bookings health to booking-intake: PostgreSQL, pending bookings, waiting commands and the queues.'
  messages:
    queryHealthBookingIntake: {$ref: 'requests.yaml#/queryHealthBookingIntake'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
  x-internal: true
queryHealthStats:
  address: query.health.stats
  description: 'From bookings health to stats: Redis and the queues.'
  messages:
    queryHealthStats: {$ref: 'requests.yaml#/queryHealthStats'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
  x-internal: true
queryHealthNotifier:
  address: query.health.notifier
  description: 'From bookings health to notifier: the mail server and the queues.'
  messages:
    queryHealthNotifier: {$ref: 'requests.yaml#/queryHealthNotifier'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
  x-internal: true
queryHealthDeadLetter:
  address: query.health.dead-letter
  description: 'From bookings health to dead-letter: its store, open letters and the queues.'
  messages:
    queryHealthDeadLetter: {$ref: 'requests.yaml#/queryHealthDeadLetter'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
  x-internal: true
querySettled:
  address: query.settled
  description: 'From stats verify to booking-intake: how many bookings are decided.'
  messages:
    querySettled: {$ref: 'requests.yaml#/querySettled'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
  x-internal: true
# Events.
bookingAccepted:
  address: booking.accepted
  description: Requests that are stored and pending.
  messages:
    bookingAccepted: {$ref: 'events.yaml#/bookingAccepted'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
bookingPriced:
  address: booking.priced
  description: Accepted requests with their price.
  messages:
    bookingPriced: {$ref: 'events.yaml#/bookingPriced'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
candyAccounted:
  address: candy.accounted
  description: The candies of confirmed bookings.
  messages:
    candyAccounted: {$ref: 'events.yaml#/candyAccounted'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
bookingRecorded:
  address: booking.recorded
  description: Bookings that were brought in from another system.
  messages:
    bookingRecorded: {$ref: 'events.yaml#/bookingRecorded'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
loyaltyAwarded:
  address: loyalty.awarded
  description: The points of confirmed bookings.
  messages:
    loyaltyAwarded: {$ref: 'events.yaml#/loyaltyAwarded'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
quoteFared:
  address: quote.fared
  description: 'From booking-intake to pricing: a quote without a flight, with the fare and taxes of its destination.'
  messages:
    quoteFared: {$ref: 'events.yaml#/quoteFared'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
  x-internal: true
customerForgotten:
  address: customer.forgotten
  description: From booking-intake to dead-letter, which replies to customer.forget.
  messages:
    customerForgotten: {$ref: 'events.yaml#/customerForgotten'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
  x-internal: true
mailRequested:
  address: mail.requested
  description: 'From booking-intake to notifier: mail a booking again.'
  messages:
    mailRequested: {$ref: 'events.yaml#/mailRequested'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
  x-internal: true
mailReported:
  address: mail.reported
  description: 'From notifier to booking-intake: mails that were sent or not, for the history of their bookings.'
  messages:
    mailReported: {$ref: 'events.yaml#/mailReported'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
  x-internal: true
eventRefused:
  address: event.refused
  description: "From any service to booking-intake: an event that a listener's queue has refused."
  messages:
    eventRefused: {$ref: 'events.yaml#/eventRefused'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
  x-internal: true
figuresSettled:
  address: figures.settled
  description: 'From booking-intake to stats and candy-accounting: how many bookings are decided.'
  messages:
    figuresSettled: {$ref: 'events.yaml#/figuresSettled'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
  x-internal: true
figuresCheckpoint:
  address: figures.checkpoint
  description: 'From candy-accounting to stats: how many bookings are decided, and who gets candies.'
  messages:
    figuresCheckpoint: {$ref: 'events.yaml#/figuresCheckpoint'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
  x-internal: true
figuresReplay:
  address: figures.replay
  description: 'From stats to booking-intake: bookings to be counted again. booking-intake also publishes it, for the rest.'
  messages:
    figuresReplay: {$ref: 'events.yaml#/figuresReplay'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
  x-internal: true
bookingReplayed:
  address: booking.replayed
  description: 'From booking-intake to stats and candy-accounting: decided bookings, to be counted again.'
  messages:
    bookingReplayed: {$ref: 'events.yaml#/bookingReplayed'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
  x-internal: true
candyReplayed:
  address: candy.replayed
  description: 'From candy-accounting to stats: candies, to be counted again.'
  messages:
    candyReplayed: {$ref: 'events.yaml#/candyReplayed'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
  x-internal: true
# Dead letters: queries, commands, and the one event.
deadLetterList:
  address: dead-letter.list
  description: "The selected letters, latest first, in pages."
  messages:
    deadLetterList: {$ref: 'requests.yaml#/deadLetterList'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
deadLetterSummary:
  address: dead-letter.summary
  description: "Letters grouped by service, reason and kind of error. Errors that only differ in numbers and ids are of one kind."
  messages:
    deadLetterSummary: {$ref: 'requests.yaml#/deadLetterSummary'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
deadLetterShow:
  address: dead-letter.show
  description: "One letter with all that is known about it."
  messages:
    deadLetterShow: {$ref: 'requests.yaml#/deadLetterShow'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
deadLetterExport:
  address: dead-letter.export
  description: "Letters whole, as JSON lines, a piece at a time."
  messages:
    deadLetterExport: {$ref: 'requests.yaml#/deadLetterExport'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
deadLetterReplay:
  address: dead-letter.replay
  description: "Sends letters back to the queues they came from, with their ids. By default it sends 1, then 2, 5, 20, 100 and 500 at a time, each step after all letters before took effect. A letter that fails again becomes a dead letter at once."
  messages:
    deadLetterReplay: {$ref: 'requests.yaml#/deadLetterReplay'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
deadLetterReplays:
  address: dead-letter.replays
  description: "The latest 50 replays, the latest first, or one."
  messages:
    deadLetterReplays: {$ref: 'requests.yaml#/deadLetterReplays'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
deadLetterPause:
  address: dead-letter.pause
  description: "Stops a replay. Results of letters that were sent still count."
  messages:
    deadLetterPause: {$ref: 'requests.yaml#/deadLetterPause'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
deadLetterResume:
  address: dead-letter.resume
  description: "Continues a stopped replay, with few letters first."
  messages:
    deadLetterResume: {$ref: 'requests.yaml#/deadLetterResume'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
deadLetterEdit:
  address: dead-letter.edit
  description: "Gives an open letter another body, or changes the bodies of all open letters of a selection; the originals are kept."
  messages:
    deadLetterEdit: {$ref: 'requests.yaml#/deadLetterEdit'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
deadLetterDiscard:
  address: dead-letter.discard
  description: "Marks open letters as not needed."
  messages:
    deadLetterDiscard: {$ref: 'requests.yaml#/deadLetterDiscard'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
deadLetterUndo:
  address: dead-letter.undo
  description: "Undoes a discard or an edit."
  messages:
    deadLetterUndo: {$ref: 'requests.yaml#/deadLetterUndo'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
deadLetterGroupOpened:
  address: dead-letter.group.opened
  description: The first unresolved dead letter of its kind has arrived; published at least once.
  messages:
    deadLetterGroupOpened: {$ref: 'events.yaml#/deadLetterGroupOpened'}
  bindings: {$ref: 'common.yaml#/channelBindings/bookings'}
# The other exchanges. A fanout exchange ignores the routing key, which is the name of the event.
bookingNotifications:
  address: '{event}'
  description: >-
    Every outcome, cancellation and change, at least once. Bind a durable queue of your own, and acknowledge a message when you
    have handled it.
  parameters:
    event: {enum: [booking.confirmed, booking.rejected, booking.cancelled, booking.changed]}
  messages:
    bookingConfirmed: {$ref: 'events.yaml#/bookingConfirmed'}
    bookingRejected: {$ref: 'events.yaml#/bookingRejected'}
    bookingCancelled: {$ref: 'events.yaml#/bookingCancelled'}
    bookingChanged: {$ref: 'events.yaml#/bookingChanged'}
  bindings:
    amqp:
      is: routingKey
      exchange: {name: booking_notifications, type: fanout, durable: true, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
bookingOutcomes:
  address: '{publisher}.{status}'
  description: >-
    The messages of `booking_notifications` by publisher and status, such as `shop-7.confirmed`, so that each publisher can be given
    its own and no others.
  parameters:
    publisher: {description: The publisher of the request.}
    status: {enum: [confirmed, rejected, cancelled, changed]}
  messages:
    bookingConfirmed: {$ref: 'events.yaml#/bookingConfirmed'}
    bookingRejected: {$ref: 'events.yaml#/bookingRejected'}
    bookingCancelled: {$ref: 'events.yaml#/bookingCancelled'}
    bookingChanged: {$ref: 'events.yaml#/bookingChanged'}
  bindings:
    amqp:
      is: routingKey
      exchange: {name: booking_outcomes, type: topic, durable: true, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-bound-to: {event_bundles: for/publishers}
eventBundles:
  address: 'bundled.{event}'
  description: >-
    A second copy of the events, for Caramelo's own services: all events that one batch of work led to in one message, or a lone
    event as it is. A `booking.rejected` has no `destination` here unless that is registered. Messages that are published to
    `booking_notifications` without a routing key come here, too. So do the messages for `booking_outcomes`, by `{publisher}.{status}`.
  parameters:
    event:
      enum:
        - booking.accepted
        - booking.priced
        - booking.confirmed
        - booking.rejected
        - booking.cancelled
        - booking.recorded
        - candy.accounted
        - customer.registered
  messages:
    eventBundle: {$ref: 'events.yaml#/eventBundle'}
  bindings:
    amqp:
      is: routingKey
      exchange: {name: event_bundles, type: topic, durable: true, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-bound-to: {booking_notifications: ''}
customerEvents:
  address: customer.registered
  description: New e-mail addresses, each at least once. Bind a durable queue of your own.
  messages:
    customerRegistered: {$ref: 'events.yaml#/customerRegistered'}
  bindings:
    amqp:
      is: routingKey
      exchange: {name: customer_events, type: fanout, durable: true, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
deadLetters:
  address: '{queue}'
  description: Messages that could not be processed. The routing key is the queue they came from.
  parameters:
    queue: {description: 'One of the queues below, such as `booking-intake.requests`.'}
  messages:
    deadLetter: {$ref: 'events.yaml#/deadLetter'}
  bindings:
    amqp:
      is: routingKey
      exchange: {name: dead-letters, type: topic, durable: true, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
replies:
  address: null
  description: The queue that the message named in `reply_to`; replies come through the default exchange.
  messages:
    bookingRequestAnswer: {$ref: 'answers.yaml#/bookingRequestAnswer'}
    bookingCancelAnswer: {$ref: 'answers.yaml#/bookingCancelAnswer'}
    bookingChangeAnswer: {$ref: 'answers.yaml#/bookingChangeAnswer'}
    bookingCommentAnswer: {$ref: 'answers.yaml#/bookingCommentAnswer'}
    bookingGroupAnswer: {$ref: 'answers.yaml#/bookingGroupAnswer'}
    bookingGroupCancelAnswer: {$ref: 'answers.yaml#/bookingGroupCancelAnswer'}
    bookingRecordAnswer: {$ref: 'answers.yaml#/bookingRecordAnswer'}
    destinationSetAnswer: {$ref: 'answers.yaml#/destinationSetAnswer'}
    flightScheduleAnswer: {$ref: 'answers.yaml#/flightScheduleAnswer'}
    flightCancelAnswer: {$ref: 'answers.yaml#/flightCancelAnswer'}
    customerForgetAnswer: {$ref: 'answers.yaml#/customerForgetAnswer'}
    bookingResendAnswer: {$ref: 'answers.yaml#/bookingResendAnswer'}
    queryBookingAnswer: {$ref: 'answers.yaml#/queryBookingAnswer'}
    queryDestinationAnswer: {$ref: 'answers.yaml#/queryDestinationAnswer'}
    queryDestinationsAnswer: {$ref: 'answers.yaml#/queryDestinationsAnswer'}
    queryFlightAnswer: {$ref: 'answers.yaml#/queryFlightAnswer'}
    queryFlightsAnswer: {$ref: 'answers.yaml#/queryFlightsAnswer'}
    queryBookingsAnswer: {$ref: 'answers.yaml#/queryBookingsAnswer'}
    queryQuoteAnswer: {$ref: 'answers.yaml#/queryQuoteAnswer'}
    queryReportAnswer: {$ref: 'answers.yaml#/queryReportAnswer'}
    queryForecastAnswer: {$ref: 'answers.yaml#/queryForecastAnswer'}
    queryAdviceAnswer: {$ref: 'answers.yaml#/queryAdviceAnswer'}
    queryAskAnswer: {$ref: 'answers.yaml#/queryAskAnswer'}
    queryCustomerAnswer: {$ref: 'answers.yaml#/queryCustomerAnswer'}
    queryFindAnswer: {$ref: 'answers.yaml#/queryFindAnswer'}
    queryHistoryAnswer: {$ref: 'answers.yaml#/queryHistoryAnswer'}
    queryPassengersAnswer: {$ref: 'answers.yaml#/queryPassengersAnswer'}
    queryChangesAnswer: {$ref: 'answers.yaml#/queryChangesAnswer'}
    queryCommentsAnswer: {$ref: 'answers.yaml#/queryCommentsAnswer'}
    queryOpinionsAnswer: {$ref: 'answers.yaml#/queryOpinionsAnswer'}
    queryAlikeAnswer: {$ref: 'answers.yaml#/queryAlikeAnswer'}
    queryHealthBookingIntakeAnswer: {$ref: 'answers.yaml#/queryHealthBookingIntakeAnswer'}
    queryHealthStatsAnswer: {$ref: 'answers.yaml#/queryHealthStatsAnswer'}
    queryHealthNotifierAnswer: {$ref: 'answers.yaml#/queryHealthNotifierAnswer'}
    queryHealthDeadLetterAnswer: {$ref: 'answers.yaml#/queryHealthDeadLetterAnswer'}
    querySettledAnswer: {$ref: 'answers.yaml#/querySettledAnswer'}
    deadLetterListAnswer: {$ref: 'answers.yaml#/deadLetterListAnswer'}
    deadLetterSummaryAnswer: {$ref: 'answers.yaml#/deadLetterSummaryAnswer'}
    deadLetterShowAnswer: {$ref: 'answers.yaml#/deadLetterShowAnswer'}
    deadLetterExportAnswer: {$ref: 'answers.yaml#/deadLetterExportAnswer'}
    deadLetterReplayAnswer: {$ref: 'answers.yaml#/deadLetterReplayAnswer'}
    deadLetterReplaysAnswer: {$ref: 'answers.yaml#/deadLetterReplaysAnswer'}
    deadLetterPauseAnswer: {$ref: 'answers.yaml#/deadLetterPauseAnswer'}
    deadLetterResumeAnswer: {$ref: 'answers.yaml#/deadLetterResumeAnswer'}
    deadLetterEditAnswer: {$ref: 'answers.yaml#/deadLetterEditAnswer'}
    deadLetterDiscardAnswer: {$ref: 'answers.yaml#/deadLetterDiscardAnswer'}
    deadLetterUndoAnswer: {$ref: 'answers.yaml#/deadLetterUndoAnswer'}
