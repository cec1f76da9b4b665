# The queues of the services, quorum queues but for one stream. They are Caramelo's own: publish to the exchanges.
# `x-queue` adds what AsyncAPI's binding for AMQP lacks: the arguments of the declaration, the bindings, and the consumer.
bookingIntakeRequestsQueue:
  address: booking-intake.requests
  description: Requests to be stored, and cancellations, so that these wait behind their requests.
  messages:
    bookingRequest: {$ref: 'requests.yaml#/bookingRequest'}
    bookingCancel: {$ref: 'requests.yaml#/bookingCancel'}
  bindings:
    amqp:
      is: queue
      queue: {name: booking-intake.requests, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: booking-intake
    arguments: {x-queue-type: quorum}
    bindings:
      - {exchange: bookings, routingKeys: [booking.request, booking.cancel]}
bookingIntakeGroupsQueue:
  address: booking-intake.groups
  description: Groups to be stored, and their cancellations, so that these wait behind their groups.
  messages:
    bookingGroup: {$ref: 'requests.yaml#/bookingGroup'}
    bookingGroupCancel: {$ref: 'requests.yaml#/bookingGroupCancel'}
  bindings:
    amqp:
      is: queue
      queue: {name: booking-intake.groups, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: booking-intake
    arguments: {x-queue-type: quorum}
    bindings:
      - {exchange: bookings, routingKeys: [booking.group, booking.group_cancel]}
bookingIntakeListsQueue:
  address: booking-intake.lists
  description: Queries for lists. They are dropped after 30 s.
  messages:
    queryBookings: {$ref: 'requests.yaml#/queryBookings'}
    queryFlights: {$ref: 'requests.yaml#/queryFlights'}
  bindings:
    amqp:
      is: queue
      queue: {name: booking-intake.lists, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: booking-intake
    arguments: {x-queue-type: quorum, x-message-ttl: 30000}
    bindings:
      - {exchange: bookings, routingKeys: [query.bookings, query.bookings.*, query.flights]}
bookingIntakePricesQueue:
  address: booking-intake.priced
  description: Prices, each of which confirms its booking.
  messages:
    bookingPriced: {$ref: 'events.yaml#/bookingPriced'}
  bindings:
    amqp:
      is: queue
      queue: {name: booking-intake.priced, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: booking-intake
    arguments: {x-queue-type: quorum}
    bindings:
      - {exchange: event_bundles, routingKeys: [bundled.booking.priced]}
bookingIntakeRecordsQueue:
  address: booking-intake.records
  description: Bookings that another system has confirmed.
  messages:
    bookingRecord: {$ref: 'requests.yaml#/bookingRecord'}
  bindings:
    amqp:
      is: queue
      queue: {name: booking-intake.records, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: booking-intake
    arguments: {x-queue-type: quorum}
    bindings:
      - {exchange: bookings, routingKeys: [booking.record]}
bookingIntakeChangesQueue:
  address: booking-intake.changes
  description: Changes of destinations and flights.
  messages:
    destinationSet: {$ref: 'requests.yaml#/destinationSet'}
    flightSchedule: {$ref: 'requests.yaml#/flightSchedule'}
  bindings:
    amqp:
      is: queue
      queue: {name: booking-intake.changes, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: booking-intake
    arguments: {x-queue-type: quorum}
    bindings:
      - {exchange: bookings, routingKeys: [destination.set, flight.schedule]}
bookingIntakeQueriesQueue:
  address: booking-intake.queries
  description: Queries that the database answers. They are dropped after 30 s.
  messages:
    queryBooking: {$ref: 'requests.yaml#/queryBooking'}
    queryDestination: {$ref: 'requests.yaml#/queryDestination'}
    queryDestinations: {$ref: 'requests.yaml#/queryDestinations'}
    queryFlight: {$ref: 'requests.yaml#/queryFlight'}
    queryQuote: {$ref: 'requests.yaml#/queryQuote'}
    queryCustomer: {$ref: 'requests.yaml#/queryCustomer'}
    querySettled: {$ref: 'requests.yaml#/querySettled'}
  bindings:
    amqp:
      is: queue
      queue: {name: booking-intake.queries, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: booking-intake
    arguments: {x-queue-type: quorum, x-message-ttl: 30000}
    bindings:
      - exchange: bookings
        routingKeys:
          - query.booking
          - query.destination
          - query.destinations
          - query.flight
          - query.quote
          - query.customer
          - query.settled
bookingIntakeAftersalesQueue:
  address: booking-intake.aftersales
  description: Commands about confirmed bookings and their flights, and those that publishers send by keys with their name.
  messages:
    bookingCancel: {$ref: 'requests.yaml#/bookingCancel'}
    bookingGroupCancel: {$ref: 'requests.yaml#/bookingGroupCancel'}
    bookingChange: {$ref: 'requests.yaml#/bookingChange'}
    bookingComment: {$ref: 'requests.yaml#/bookingComment'}
    flightCancel: {$ref: 'requests.yaml#/flightCancel'}
    customerForget: {$ref: 'requests.yaml#/customerForget'}
  bindings:
    amqp:
      is: queue
      queue: {name: booking-intake.aftersales, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: booking-intake
    arguments: {x-queue-type: quorum}
    bindings:
      - exchange: bookings
        routingKeys:
          - booking.change
          - booking.comment
          - flight.cancel
          - customer.forget
          - booking.cancel.*
          - booking.group_cancel.*
          - booking.change.*
          - booking.comment.*
bookingIntakeAftersalesQueriesQueue:
  address: booking-intake.aftersales-queries
  description: Queries of the same kind. They are dropped after 30 s.
  messages:
    queryBooking: {$ref: 'requests.yaml#/queryBooking'}
    queryPassengers: {$ref: 'requests.yaml#/queryPassengers'}
    queryChanges: {$ref: 'requests.yaml#/queryChanges'}
    queryComments: {$ref: 'requests.yaml#/queryComments'}
    queryOpinions: {$ref: 'requests.yaml#/queryOpinions'}
    queryAlike: {$ref: 'requests.yaml#/queryAlike'}
  bindings:
    amqp:
      is: queue
      queue: {name: booking-intake.aftersales-queries, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: booking-intake
    arguments: {x-queue-type: quorum, x-message-ttl: 30000}
    bindings:
      - exchange: bookings
        routingKeys:
          - query.passengers
          - query.changes
          - query.comments
          - query.opinions
          - query.alike
          - query.booking.*
bookingIntakeSearchesQueue:
  address: booking-intake.searches
  description: Searches, and queries of a booking's history. They are dropped after 30 s.
  messages:
    queryFind: {$ref: 'requests.yaml#/queryFind'}
    queryHistory: {$ref: 'requests.yaml#/queryHistory'}
  bindings:
    amqp:
      is: queue
      queue: {name: booking-intake.searches, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: booking-intake
    arguments: {x-queue-type: quorum, x-message-ttl: 30000}
    bindings:
      - {exchange: bookings, routingKeys: [query.find, query.history, query.history.*]}
bookingIntakeMailsQueue:
  address: booking-intake.mails
  description: Commands to mail a booking again, and what has become of mails.
  messages:
    bookingResend: {$ref: 'requests.yaml#/bookingResend'}
    mailReported: {$ref: 'events.yaml#/mailReported'}
  bindings:
    amqp:
      is: queue
      queue: {name: booking-intake.mails, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: booking-intake
    arguments: {x-queue-type: quorum}
    bindings:
      - {exchange: bookings, routingKeys: [booking.resend, mail.reported]}
bookingIntakeRefusedQueue:
  address: booking-intake.refused
  description: Events that a listener's queue has refused, until booking-intake has stored them.
  messages:
    eventRefused: {$ref: 'events.yaml#/eventRefused'}
  bindings:
    amqp:
      is: queue
      queue: {name: booking-intake.refused, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: booking-intake
    arguments: {x-queue-type: quorum}
    bindings:
      - {exchange: bookings, routingKeys: [event.refused]}
bookingIntakeReplaysQueue:
  address: booking-intake.replays
  description: Requests of stats for bookings to be counted again.
  messages:
    figuresReplay: {$ref: 'events.yaml#/figuresReplay'}
  bindings:
    amqp:
      is: queue
      queue: {name: booking-intake.replays, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: booking-intake
    arguments: {x-queue-type: quorum}
    bindings:
      - {exchange: bookings, routingKeys: [figures.replay]}
pricingBookingsQueue:
  address: pricing.accepted
  description: Accepted bookings without a price.
  messages:
    bookingAccepted: {$ref: 'events.yaml#/bookingAccepted'}
  bindings:
    amqp:
      is: queue
      queue: {name: pricing.accepted, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: pricing
    arguments: {x-queue-type: quorum}
    bindings:
      - {exchange: event_bundles, routingKeys: [bundled.booking.accepted]}
pricingQuotesQueue:
  address: pricing.quotes
  description: Quotes. They are dropped after 30 s.
  messages:
    quoteFared: {$ref: 'events.yaml#/quoteFared'}
  bindings:
    amqp:
      is: queue
      queue: {name: pricing.quotes, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: pricing
    arguments: {x-queue-type: quorum, x-message-ttl: 30000}
    bindings:
      - {exchange: bookings, routingKeys: [quote.fared]}
candyAccountingOutcomesQueue:
  address: candy-accounting.confirmed
  description: Confirmations, and bookings to be counted again.
  messages:
    bookingReplayed: {$ref: 'events.yaml#/bookingReplayed'}
    bookingConfirmed: {$ref: 'events.yaml#/bookingConfirmed'}
    bookingRecorded: {$ref: 'events.yaml#/bookingRecorded'}
  bindings:
    amqp:
      is: queue
      queue: {name: candy-accounting.confirmed, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: candy-accounting
    arguments: {x-queue-type: quorum}
    bindings:
      - {exchange: bookings, routingKeys: [booking.replayed]}
      - {exchange: event_bundles, routingKeys: ['', bundled.booking.confirmed, bundled.booking.recorded]}
candyAccountingCheckpointsQueue:
  address: candy-accounting.checkpoints
  description: How many bookings are decided.
  messages:
    figuresSettled: {$ref: 'events.yaml#/figuresSettled'}
  bindings:
    amqp:
      is: queue
      queue: {name: candy-accounting.checkpoints, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: candy-accounting
    arguments: {x-queue-type: quorum}
    bindings:
      - {exchange: bookings, routingKeys: [figures.settled]}
statsEventsQueue:
  address: stats.settled
  description: Outcomes and candies, which make the statistics.
  messages:
    bookingConfirmed: {$ref: 'events.yaml#/bookingConfirmed'}
    bookingRejected: {$ref: 'events.yaml#/bookingRejected'}
    bookingCancelled: {$ref: 'events.yaml#/bookingCancelled'}
    bookingRecorded: {$ref: 'events.yaml#/bookingRecorded'}
    candyAccounted: {$ref: 'events.yaml#/candyAccounted'}
    bookingReplayed: {$ref: 'events.yaml#/bookingReplayed'}
    candyReplayed: {$ref: 'events.yaml#/candyReplayed'}
  bindings:
    amqp:
      is: queue
      queue: {name: stats.settled, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: stats
    arguments: {x-queue-type: quorum}
    bindings:
      - {exchange: bookings, routingKeys: [booking.replayed, candy.replayed]}
      - exchange: event_bundles
        routingKeys:
          - ''
          - bundled.booking.confirmed
          - bundled.booking.rejected
          - bundled.booking.cancelled
          - bundled.booking.recorded
          - bundled.candy.accounted
statsCheckpointsQueue:
  address: stats.checkpoints
  description: How many bookings are decided, and who gets candies.
  messages:
    figuresSettled: {$ref: 'events.yaml#/figuresSettled'}
    figuresCheckpoint: {$ref: 'events.yaml#/figuresCheckpoint'}
  bindings:
    amqp:
      is: queue
      queue: {name: stats.checkpoints, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: stats
    arguments: {x-queue-type: quorum}
    bindings:
      - {exchange: bookings, routingKeys: [figures.settled, figures.checkpoint]}
statsQueriesQueue:
  address: stats.queries
  description: Queries of the statistics. They are dropped after 30 s.
  messages:
    queryReport: {$ref: 'requests.yaml#/queryReport'}
  bindings:
    amqp:
      is: queue
      queue: {name: stats.queries, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: stats
    arguments: {x-queue-type: quorum, x-message-ttl: 30000}
    bindings:
      - {exchange: bookings, routingKeys: [query.report]}
statsForecastsQueue:
  address: stats.forecasts
  description: Queries of forecasts, advice and publishers' own reports. They are dropped after 30 s.
  messages:
    queryReport: {$ref: 'requests.yaml#/queryReport'}
    queryForecast: {$ref: 'requests.yaml#/queryForecast'}
    queryAdvice: {$ref: 'requests.yaml#/queryAdvice'}
  bindings:
    amqp:
      is: queue
      queue: {name: stats.forecasts, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: stats
    arguments: {x-queue-type: quorum, x-message-ttl: 30000}
    bindings:
      - {exchange: bookings, routingKeys: [query.forecast, query.advice, query.report.*]}
assistantQuestionsQueue:
  address: assistant.questions
  description: Questions in own words. They are dropped after 30 s.
  messages:
    queryAsk: {$ref: 'requests.yaml#/queryAsk'}
  bindings:
    amqp:
      is: queue
      queue: {name: assistant.questions, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: assistant
    arguments: {x-queue-type: quorum, x-message-ttl: 30000}
    bindings:
      - {exchange: bookings, routingKeys: [query.ask]}
notifierOutcomesQueue:
  address: notifier.settled
  description: Events of which customers are notified.
  messages:
    bookingConfirmed: {$ref: 'events.yaml#/bookingConfirmed'}
    bookingRejected: {$ref: 'events.yaml#/bookingRejected'}
    bookingCancelled: {$ref: 'events.yaml#/bookingCancelled'}
    customerRegistered: {$ref: 'events.yaml#/customerRegistered'}
  bindings:
    amqp:
      is: queue
      queue: {name: notifier.settled, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: notifier
    arguments: {x-queue-type: quorum}
    bindings:
      - exchange: event_bundles
        routingKeys:
          - ''
          - bundled.booking.confirmed
          - bundled.booking.rejected
          - bundled.booking.cancelled
          - bundled.customer.registered
notifierChangesQueue:
  address: notifier.changed
  description: Changes of bookings of which customers are notified.
  messages:
    bookingChanged: {$ref: 'events.yaml#/bookingChanged'}
  bindings:
    amqp:
      is: queue
      queue: {name: notifier.changed, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: notifier
    arguments: {x-queue-type: quorum}
    bindings:
      - {exchange: event_bundles, routingKeys: [bundled.booking.changed]}
notifierResendsQueue:
  address: notifier.resends
  description: Bookings to be mailed again. notifier also publishes to it by its name, to follow up a mail that was outdated.
  messages:
    mailRequested: {$ref: 'events.yaml#/mailRequested'}
  bindings:
    amqp:
      is: queue
      queue: {name: notifier.resends, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: notifier
    arguments: {x-queue-type: quorum}
    bindings:
      - {exchange: bookings, routingKeys: [mail.requested]}
deadLettersQueue:
  address: dead-letters
  description: Dead letters on their way into the store.
  messages:
    deadLetter: {$ref: 'events.yaml#/deadLetter'}
  bindings:
    amqp:
      is: queue
      queue: {name: dead-letters, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: dead-letter
    arguments: {x-queue-type: quorum}
    bindings:
      - {exchange: dead-letters, routingKeys: ['#']}
deadLetterStoreQueue:
  address: dead-letter.store
  description: >-
    Names the stream in which dead letters, and all actions on them, are kept. dead-letter makes these streams itself and deletes
    them. Old letters can't be removed from a stream, so a compaction copies all others into a new one.
  messages:
    deadLetter: {$ref: 'events.yaml#/deadLetter'}
  bindings:
    amqp:
      is: queue
      queue: {name: dead-letter.store, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: dead-letter
    arguments: {x-queue-type: stream}
    bindings: []
    makes: dead-letter.store.*
deadLetterOperationsQueue:
  address: dead-letter.operations
  description: Queries and commands about dead letters. They are dropped after 30 s.
  messages:
    deadLetterList: {$ref: 'requests.yaml#/deadLetterList'}
    deadLetterSummary: {$ref: 'requests.yaml#/deadLetterSummary'}
    deadLetterShow: {$ref: 'requests.yaml#/deadLetterShow'}
    deadLetterExport: {$ref: 'requests.yaml#/deadLetterExport'}
    deadLetterReplay: {$ref: 'requests.yaml#/deadLetterReplay'}
    deadLetterReplays: {$ref: 'requests.yaml#/deadLetterReplays'}
    deadLetterPause: {$ref: 'requests.yaml#/deadLetterPause'}
    deadLetterResume: {$ref: 'requests.yaml#/deadLetterResume'}
    deadLetterEdit: {$ref: 'requests.yaml#/deadLetterEdit'}
    deadLetterDiscard: {$ref: 'requests.yaml#/deadLetterDiscard'}
    deadLetterUndo: {$ref: 'requests.yaml#/deadLetterUndo'}
    customerForgotten: {$ref: 'events.yaml#/customerForgotten'}
  bindings:
    amqp:
      is: queue
      queue: {name: dead-letter.operations, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: dead-letter
    arguments: {x-queue-type: quorum, x-message-ttl: 30000}
    bindings:
      - exchange: bookings
        routingKeys:
          - dead-letter.list
          - dead-letter.summary
          - dead-letter.show
          - dead-letter.export
          - dead-letter.replay
          - dead-letter.replays
          - dead-letter.pause
          - dead-letter.resume
          - dead-letter.edit
          - dead-letter.discard
          - dead-letter.undo
          - customer.forgotten
deadLetterReplaysQueue:
  address: dead-letter.replays
  description: Each message makes dead-letter take the next step of a replay. No exchange is bound to it.
  bindings:
    amqp:
      is: queue
      queue: {name: dead-letter.replays, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: dead-letter
    arguments: {x-queue-type: quorum}
    bindings: []
bookingIntakeHealthQueue:
  address: booking-intake.health
  description: Queries of how booking-intake is. They are dropped after 30 s.
  messages:
    queryHealthBookingIntake: {$ref: 'requests.yaml#/queryHealthBookingIntake'}
  bindings:
    amqp:
      is: queue
      queue: {name: booking-intake.health, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: booking-intake
    arguments: {x-queue-type: quorum, x-message-ttl: 30000}
    bindings:
      - {exchange: bookings, routingKeys: [query.health.booking-intake]}
statsHealthQueue:
  address: stats.health
  description: Queries of how stats is. They are dropped after 30 s.
  messages:
    queryHealthStats: {$ref: 'requests.yaml#/queryHealthStats'}
  bindings:
    amqp:
      is: queue
      queue: {name: stats.health, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: stats
    arguments: {x-queue-type: quorum, x-message-ttl: 30000}
    bindings:
      - {exchange: bookings, routingKeys: [query.health.stats]}
notifierHealthQueue:
  address: notifier.health
  description: Queries of how notifier is. They are dropped after 30 s.
  messages:
    queryHealthNotifier: {$ref: 'requests.yaml#/queryHealthNotifier'}
  bindings:
    amqp:
      is: queue
      queue: {name: notifier.health, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: notifier
    arguments: {x-queue-type: quorum, x-message-ttl: 30000}
    bindings:
      - {exchange: bookings, routingKeys: [query.health.notifier]}
deadLetterHealthQueue:
  address: dead-letter.health
  description: Queries of how dead-letter is. They are dropped after 30 s.
  messages:
    queryHealthDeadLetter: {$ref: 'requests.yaml#/queryHealthDeadLetter'}
  bindings:
    amqp:
      is: queue
      queue: {name: dead-letter.health, durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    consumer: dead-letter
    arguments: {x-queue-type: quorum, x-message-ttl: 30000}
    bindings:
      - {exchange: bookings, routingKeys: [query.health.dead-letter]}
quarantines:
  address: '{queue}.quarantine'
  description: >-
    Messages that came back from the queue's consumers three times or more. A separate process handles them: up to 64 together at
    first, each alone from its second start on. A message that ends the process at four starts goes to dead letters. No exchange
    is bound to it: the services publish to it by its name.
  parameters:
    queue:
      enum:
        - booking-intake.requests
        - booking-intake.groups
        - booking-intake.records
        - booking-intake.priced
        - booking-intake.changes
        - booking-intake.replays
        - pricing.accepted
        - candy-accounting.confirmed
        - candy-accounting.checkpoints
        - stats.settled
        - stats.checkpoints
        - notifier.settled
        - notifier.changed
        - booking-intake.aftersales
        - booking-intake.mails
        - booking-intake.refused
        - notifier.resends
  bindings:
    amqp:
      is: queue
      queue: {name: '{queue}.quarantine', durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-queue:
    arguments: {x-queue-type: quorum}
    bindings: []
retries:
  address: retry.{delay}
  description: >-
    Failed messages that wait to be tried again: `x-delays` has the retry schedule, in milliseconds.
    After the last delay a message goes to dead letters. Each delay is a queue, bound to a fanout exchange of the same name. The
    routing key is the queue to which the default exchange returns the message afterwards.
  parameters:
    delay: {enum: [1s, 5s, 30s, 2min, 10min, 100ms, 500ms, 3s, 12s, 1min]}
  bindings:
    amqp:
      is: queue
      queue: {name: 'retry.{delay}', durable: true, exclusive: false, autoDelete: false, vhost: /}
      bindingVersion: 0.3.0
  x-internal: true
  x-exchange: {name: 'retry.{delay}', type: fanout, durable: true, autoDelete: false}
  x-queue:
    arguments:
      x-queue-type: quorum
      x-message-ttl: '{milliseconds}'
      x-dead-letter-exchange: ''
      x-dead-letter-strategy: at-least-once
      x-overflow: reject-publish
    bindings:
      - {exchange: 'retry.{delay}', routingKeys: ['']}
  # The delays in milliseconds. A broker has the queues of one setting.
  x-delays:
    FAST_RETRY=0: {1s: 1000, 5s: 5000, 30s: 30000, 2min: 120000, 10min: 600000}
    FAST_RETRY=1: {100ms: 100, 500ms: 500, 3s: 3000, 12s: 12000, 1min: 60000}
