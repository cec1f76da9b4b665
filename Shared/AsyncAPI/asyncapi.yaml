# The messages of Caramelo, for those who build against it. `Tests/Checks/PublishedContract/check` keeps it true:
# every schema and example, and with --live every exchange, queue and message of a running system.
#
# Beside it: channels.yaml; queues.yaml; the messages in requests.yaml, answers.yaml and events.yaml; common.yaml with their
# shared parts; schemas/ and examples/. Operations are here, because AsyncAPI lets them refer only to channels of this file.
asyncapi: 3.0.0
info:
  title: Caramelo
  version: 1.0.0
  description: |
    Flight bookings over RabbitMQ (AMQP 0-9-1): publish `booking.request`, listen to `booking_notifications`. This
    contract changes only by additions; channels and messages marked `x-internal` may change.

    The manual has the rules, in the folder `docs/integrating`:

    - `publishing.md`: bodies, exactly once, deduplication by `request_id`, replies, timeouts and dead letters;
    - `bookings.md`: outcomes, the price and loyalty points;
    - `listening.md`: events, and `shop.md`: the publisher of a request.

    `schemas/` has a JSON Schema (draft 2020-12) and `examples/` two or more bodies of each message. A schema's `$id` is
    only a name: there is nothing to download. AMQP properties, for which AsyncAPI has no place, are in
    `x-amqp-properties`.

    **Names.** A name that differs from a field's only in letter case and the separators `_`, `-`, `.` and space
    (`flightId`, `HasPet`, `move-to`) is that field, unless the field is there as well. Two such names with different
    values make the field invalid. Other fields have no effect, and a command's `{"ok": true}` names them in `ignored`.
    The schemas have the usual spelling only.

    **Packaging.** A command or query that its sender's library has packed is read as what it contains: gzip, deflate,
    JSON within a JSON text, an envelope of MassTransit, CloudEvents or NestJS, a task of Celery, a Buffer of Node.js, and
    a text or binary value of AMQP 1.0. So are kombu's typed values. The query `[]` is `{}`.

    **Dry runs.** `preview` and `dry_run` are one field. A command or request that sets it to true never takes effect. If
    the command has no preview, it is refused with `invalid_request`, has no outcome, and uses up no id.

    **Order.** Commands about one booking that were published on one channel take effect in that order, and so do those
    that set one flight or one destination. A command about a booking whose request still waits, or is pending, waits for
    its outcome. A cancellation without a publisher's name in its key and a change or comment may pass each other, and a
    replayed dead letter comes late. Events may come in any order: `change` tells which is the latest.

    A command or query that is refused gets the reply `{"ok": false, "code", "detail", "problems"}`:

    | code | meaning | in replies to |
    |---|---|---|
    | `invalid_request` | the body breaks a rule; `problems` says what is wrong with each field | all |
    | `not_found` | there is no such booking, group, customer, destination, flight or letter | queries, and commands about bookings or dead letters |
    | `not_confirmed` | the booking was rejected. For a change or comment it may also be cancelled; a change of the flight also gets it for a record. For `booking.resend` it is pending, a record, or has no address | `booking.cancel`, `booking.group_cancel`, `booking.change`, `booking.comment`, `booking.resend` |
    | `unknown_destination` | the destination is not registered | `flight.schedule`, `query.quote` |
    | `unknown_flight` | the flight is not scheduled | `booking.change`, `flight.cancel` |
    | `flight_cancelled` | the flight was cancelled | `booking.change`, `flight.schedule`, `flight.cancel` (for `move_to`) |
    | `wrong_destination` | the other flight goes elsewhere | `booking.change`, `flight.cancel` |
    | `flight_departed` | the booking's flight, the flight to cancel, or the other flight has departed; or a new departure needs `force` | `booking.change`, `flight.cancel`, `flight.schedule`; `booking.cancel` and `booking.group_cancel` with a publisher's name |
    | `flight_full` | the other flight has no free seat | `booking.change` |
    | `seats_below_taken` | more seats are taken than the flight would have | `flight.schedule` |
    | `seats_taken` | the flight would go to another destination, while seats are taken | `flight.schedule` |
    | `request_id_reused` | the id is known with other contents, or as another publisher's verified or erased booking; or it is twice in a group | `booking.request`, `booking.group`, `booking.record` |
    | `erased` | `customer.forget` has emptied the booking, which takes no name, address or comment again, and gets no mail | `booking.change`, `booking.comment`, `booking.resend` |
    | `not_understood` | no query answers the question; `suggestions` has some that can be answered | `query.ask` |
    | `unavailable` | the publisher has no statistics of its own; or there are too many questions, or a service that they need is unavailable | `query.report.*`, `query.ask` |
    | `wrong_state` | a letter, action or replay is not in a state in which this can be done | `dead-letter.…` |
defaultContentType: application/json

servers:
  broker:
    host: '{host}:{port}'
    pathname: /{vhost}
    protocol: amqp
    protocolVersion: 0.9.1
    description: RabbitMQ. Every service declares all exchanges and queues below; a client need not.
    variables:
      host: {default: 127.0.0.1}
      port: {default: '5672'}
      vhost: {default: '', description: 'Percent-encoded; none is the vhost `/`.'}
    security:
      - $ref: '#/components/securitySchemes/user'

channels:
  # Routing keys of the exchange `bookings`: commands.
  bookingRequest: {$ref: 'channels.yaml#/bookingRequest'}
  bookingCancel: {$ref: 'channels.yaml#/bookingCancel'}
  bookingOwnCancel: {$ref: 'channels.yaml#/bookingOwnCancel'}
  bookingChange: {$ref: 'channels.yaml#/bookingChange'}
  bookingOwnChange: {$ref: 'channels.yaml#/bookingOwnChange'}
  bookingComment: {$ref: 'channels.yaml#/bookingComment'}
  bookingOwnComment: {$ref: 'channels.yaml#/bookingOwnComment'}
  bookingGroup: {$ref: 'channels.yaml#/bookingGroup'}
  bookingGroupCancel: {$ref: 'channels.yaml#/bookingGroupCancel'}
  bookingOwnGroupCancel: {$ref: 'channels.yaml#/bookingOwnGroupCancel'}
  bookingRecord: {$ref: 'channels.yaml#/bookingRecord'}
  destinationSet: {$ref: 'channels.yaml#/destinationSet'}
  flightSchedule: {$ref: 'channels.yaml#/flightSchedule'}
  flightCancel: {$ref: 'channels.yaml#/flightCancel'}
  customerForget: {$ref: 'channels.yaml#/customerForget'}
  bookingResend: {$ref: 'channels.yaml#/bookingResend'}
  # Queries.
  queryBooking: {$ref: 'channels.yaml#/queryBooking'}
  queryOwnBooking: {$ref: 'channels.yaml#/queryOwnBooking'}
  queryDestination: {$ref: 'channels.yaml#/queryDestination'}
  queryDestinations: {$ref: 'channels.yaml#/queryDestinations'}
  queryFlight: {$ref: 'channels.yaml#/queryFlight'}
  queryFlights: {$ref: 'channels.yaml#/queryFlights'}
  queryBookings: {$ref: 'channels.yaml#/queryBookings'}
  queryOwnBookings: {$ref: 'channels.yaml#/queryOwnBookings'}
  queryQuote: {$ref: 'channels.yaml#/queryQuote'}
  queryReport: {$ref: 'channels.yaml#/queryReport'}
  queryOwnReport: {$ref: 'channels.yaml#/queryOwnReport'}
  queryForecast: {$ref: 'channels.yaml#/queryForecast'}
  queryAdvice: {$ref: 'channels.yaml#/queryAdvice'}
  queryAsk: {$ref: 'channels.yaml#/queryAsk'}
  queryCustomer: {$ref: 'channels.yaml#/queryCustomer'}
  queryFind: {$ref: 'channels.yaml#/queryFind'}
  queryHistory: {$ref: 'channels.yaml#/queryHistory'}
  queryOwnHistory: {$ref: 'channels.yaml#/queryOwnHistory'}
  queryPassengers: {$ref: 'channels.yaml#/queryPassengers'}
  queryChanges: {$ref: 'channels.yaml#/queryChanges'}
  queryComments: {$ref: 'channels.yaml#/queryComments'}
  queryOpinions: {$ref: 'channels.yaml#/queryOpinions'}
  queryAlike: {$ref: 'channels.yaml#/queryAlike'}
  queryHealthBookingIntake: {$ref: 'channels.yaml#/queryHealthBookingIntake'}
  queryHealthStats: {$ref: 'channels.yaml#/queryHealthStats'}
  queryHealthNotifier: {$ref: 'channels.yaml#/queryHealthNotifier'}
  queryHealthDeadLetter: {$ref: 'channels.yaml#/queryHealthDeadLetter'}
  querySettled: {$ref: 'channels.yaml#/querySettled'}
  # Events.
  bookingAccepted: {$ref: 'channels.yaml#/bookingAccepted'}
  bookingPriced: {$ref: 'channels.yaml#/bookingPriced'}
  bookingRecorded: {$ref: 'channels.yaml#/bookingRecorded'}
  candyAccounted: {$ref: 'channels.yaml#/candyAccounted'}
  loyaltyAwarded: {$ref: 'channels.yaml#/loyaltyAwarded'}
  quoteFared: {$ref: 'channels.yaml#/quoteFared'}
  customerForgotten: {$ref: 'channels.yaml#/customerForgotten'}
  mailRequested: {$ref: 'channels.yaml#/mailRequested'}
  mailReported: {$ref: 'channels.yaml#/mailReported'}
  eventRefused: {$ref: 'channels.yaml#/eventRefused'}
  figuresSettled: {$ref: 'channels.yaml#/figuresSettled'}
  figuresCheckpoint: {$ref: 'channels.yaml#/figuresCheckpoint'}
  figuresReplay: {$ref: 'channels.yaml#/figuresReplay'}
  bookingReplayed: {$ref: 'channels.yaml#/bookingReplayed'}
  candyReplayed: {$ref: 'channels.yaml#/candyReplayed'}
  # Dead letters.
  deadLetterList: {$ref: 'channels.yaml#/deadLetterList'}
  deadLetterSummary: {$ref: 'channels.yaml#/deadLetterSummary'}
  deadLetterShow: {$ref: 'channels.yaml#/deadLetterShow'}
  deadLetterExport: {$ref: 'channels.yaml#/deadLetterExport'}
  deadLetterReplay: {$ref: 'channels.yaml#/deadLetterReplay'}
  deadLetterReplays: {$ref: 'channels.yaml#/deadLetterReplays'}
  deadLetterPause: {$ref: 'channels.yaml#/deadLetterPause'}
  deadLetterResume: {$ref: 'channels.yaml#/deadLetterResume'}
  deadLetterEdit: {$ref: 'channels.yaml#/deadLetterEdit'}
  deadLetterDiscard: {$ref: 'channels.yaml#/deadLetterDiscard'}
  deadLetterUndo: {$ref: 'channels.yaml#/deadLetterUndo'}
  deadLetterGroupOpened: {$ref: 'channels.yaml#/deadLetterGroupOpened'}
  # The other exchanges. A fanout exchange ignores the routing key, which is the name of the event.
  bookingNotifications: {$ref: 'channels.yaml#/bookingNotifications'}
  bookingOutcomes: {$ref: 'channels.yaml#/bookingOutcomes'}
  customerEvents: {$ref: 'channels.yaml#/customerEvents'}
  eventBundles: {$ref: 'channels.yaml#/eventBundles'}
  deadLetters: {$ref: 'channels.yaml#/deadLetters'}
  replies: {$ref: 'channels.yaml#/replies'}
  # The queues of the services. They are Caramelo's own: publish to the exchanges.
  bookingIntakeRequestsQueue: {$ref: 'queues.yaml#/bookingIntakeRequestsQueue'}
  bookingIntakeGroupsQueue: {$ref: 'queues.yaml#/bookingIntakeGroupsQueue'}
  bookingIntakeListsQueue: {$ref: 'queues.yaml#/bookingIntakeListsQueue'}
  bookingIntakePricesQueue: {$ref: 'queues.yaml#/bookingIntakePricesQueue'}
  bookingIntakeRecordsQueue: {$ref: 'queues.yaml#/bookingIntakeRecordsQueue'}
  bookingIntakeChangesQueue: {$ref: 'queues.yaml#/bookingIntakeChangesQueue'}
  bookingIntakeQueriesQueue: {$ref: 'queues.yaml#/bookingIntakeQueriesQueue'}
  bookingIntakeAftersalesQueue: {$ref: 'queues.yaml#/bookingIntakeAftersalesQueue'}
  bookingIntakeAftersalesQueriesQueue: {$ref: 'queues.yaml#/bookingIntakeAftersalesQueriesQueue'}
  bookingIntakeSearchesQueue: {$ref: 'queues.yaml#/bookingIntakeSearchesQueue'}
  bookingIntakeMailsQueue: {$ref: 'queues.yaml#/bookingIntakeMailsQueue'}
  bookingIntakeRefusedQueue: {$ref: 'queues.yaml#/bookingIntakeRefusedQueue'}
  bookingIntakeReplaysQueue: {$ref: 'queues.yaml#/bookingIntakeReplaysQueue'}
  pricingBookingsQueue: {$ref: 'queues.yaml#/pricingBookingsQueue'}
  pricingQuotesQueue: {$ref: 'queues.yaml#/pricingQuotesQueue'}
  candyAccountingOutcomesQueue: {$ref: 'queues.yaml#/candyAccountingOutcomesQueue'}
  statsEventsQueue: {$ref: 'queues.yaml#/statsEventsQueue'}
  candyAccountingCheckpointsQueue: {$ref: 'queues.yaml#/candyAccountingCheckpointsQueue'}
  statsCheckpointsQueue: {$ref: 'queues.yaml#/statsCheckpointsQueue'}
  statsQueriesQueue: {$ref: 'queues.yaml#/statsQueriesQueue'}
  statsForecastsQueue: {$ref: 'queues.yaml#/statsForecastsQueue'}
  assistantQuestionsQueue: {$ref: 'queues.yaml#/assistantQuestionsQueue'}
  notifierOutcomesQueue: {$ref: 'queues.yaml#/notifierOutcomesQueue'}
  notifierChangesQueue: {$ref: 'queues.yaml#/notifierChangesQueue'}
  notifierResendsQueue: {$ref: 'queues.yaml#/notifierResendsQueue'}
  deadLettersQueue: {$ref: 'queues.yaml#/deadLettersQueue'}
  deadLetterStoreQueue: {$ref: 'queues.yaml#/deadLetterStoreQueue'}
  deadLetterOperationsQueue: {$ref: 'queues.yaml#/deadLetterOperationsQueue'}
  deadLetterReplaysQueue: {$ref: 'queues.yaml#/deadLetterReplaysQueue'}
  bookingIntakeHealthQueue: {$ref: 'queues.yaml#/bookingIntakeHealthQueue'}
  statsHealthQueue: {$ref: 'queues.yaml#/statsHealthQueue'}
  notifierHealthQueue: {$ref: 'queues.yaml#/notifierHealthQueue'}
  deadLetterHealthQueue: {$ref: 'queues.yaml#/deadLetterHealthQueue'}
  quarantines: {$ref: 'queues.yaml#/quarantines'}
  retries: {$ref: 'queues.yaml#/retries'}

operations:
  receiveBookingRequest:
    action: receive
    channel: {$ref: '#/channels/bookingRequest'}
    summary: Request a booking.
    description: |
      Stored once by its `request_id`, priced, then confirmed or rejected. With `reply_to` the final outcome comes
      there, too; there is no reply while it is pending, except to a duplicate (its `status` is then `pending`). Without a
      usable `request_id` there is no outcome: it is a dead letter, and the reply is `invalid_request`. Another request
      under a known id is answered `request_id_reused`; without `reply_to` it is a dead letter. A duplicate may have
      another `expires_at`. The reasons of a
      rejection, of which the first that applies is given:

      | reason | the request |
      |---|---|
      | `invalid_request` | breaks a rule of the schema; `problems` says what is wrong, and these fields are left out |
      | `expired` | came after its `expires_at` |
      | `unknown_destination` | names a destination that is not registered |
      | `unknown_flight` | names a flight that is not scheduled |
      | `flight_cancelled` | names a flight that was cancelled |
      | `wrong_destination` | names a flight that goes elsewhere |
      | `flight_departed` | names a flight that has departed |
      | `flight_full` | names a flight without a free seat |
      | `group` | is of a group in which another one can't be booked |
    messages: [{$ref: '#/channels/bookingRequest/messages/bookingRequest'}]
    bindings: {$ref: 'common.yaml#/operationBindings/command'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/bookingRequestAnswer'}]
  receiveBookingCancel:
    action: receive
    channel: {$ref: '#/channels/bookingCancel'}
    summary: Cancel a booking.
    description: |
      - Confirmed: cancelled; its seat is free again, and the statistics lose exactly what it had added.
      - Pending: remembered, and cancelled as soon as it is confirmed; the reply is `{"ok": true}`.
      - Cancelled already: `{"ok": true}`.
      - Rejected: `not_confirmed`.
      - Unknown: `not_found` after 36 s, or later if a request that was published before it may still be waiting.
    messages: [{$ref: '#/channels/bookingCancel/messages/bookingCancel'}]
    bindings: {$ref: 'common.yaml#/operationBindings/command'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/bookingCancelAnswer'}]
  receiveBookingOwnCancel:
    action: receive
    channel: {$ref: '#/channels/bookingOwnCancel'}
    summary: The same for a publisher's own bookings.
    description: |
      A booking of others is `not_found`. After the departure it is refused with `flight_departed`.
    messages: [{$ref: '#/channels/bookingOwnCancel/messages/bookingCancel'}]
    bindings: {$ref: 'common.yaml#/operationBindings/command'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/bookingCancelAnswer'}]
  receiveBookingChange:
    action: receive
    channel: {$ref: '#/channels/bookingChange'}
    summary: Correct a confirmed booking.
    description: |
      The name, the address, or the flight, which must go to the same destination. Number, price, points and day of sale stay. A
      change to the present values is ok, and publishes no event. Whatever would cost something else is cancelled and booked anew:
      such fields are named in `ignored` where they differ from the booking's. A booking that has flown gets no other flight.
      A new address that SMTP can't carry, such as `ana@example,com`, is refused with `invalid_request`.

      `revision` counts for each field by itself, so a late change still sets what no later one has set. A change with the
      `message_id` and the contents of one that has taken effect, however it is packed, is answered `{"ok": true,
      "repeated": true}` and does nothing. A refused change that is sent again under its `message_id` sets only the fields
      that no later change has set.
    messages: [{$ref: '#/channels/bookingChange/messages/bookingChange'}]
    bindings: {$ref: 'common.yaml#/operationBindings/command'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/bookingChangeAnswer'}]
  receiveBookingOwnChange:
    action: receive
    channel: {$ref: '#/channels/bookingOwnChange'}
    summary: The same for a publisher's own bookings.
    description: |
      A booking of others is `not_found`. After the departure another name is refused with `flight_departed`, too.
    messages: [{$ref: '#/channels/bookingOwnChange/messages/bookingChange'}]
    bindings: {$ref: 'common.yaml#/operationBindings/command'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/bookingChangeAnswer'}]
  receiveBookingComment:
    action: receive
    channel: {$ref: '#/channels/bookingComment'}
    summary: Keep what a passenger writes.
    description: |
      About a confirmed booking, or one that the airline has cancelled. The latest text for each booking counts. A comment
      that is sent again under its `message_id` does not replace a later comment: the reply has `"superseded": true`.
    messages: [{$ref: '#/channels/bookingComment/messages/bookingComment'}]
    bindings: {$ref: 'common.yaml#/operationBindings/command'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/bookingCommentAnswer'}]
  receiveBookingOwnComment:
    action: receive
    channel: {$ref: '#/channels/bookingOwnComment'}
    summary: The same for a publisher's own bookings.
    description: |
      A booking of others is `not_found`.
    messages: [{$ref: '#/channels/bookingOwnComment/messages/bookingComment'}]
    bindings: {$ref: 'common.yaml#/operationBindings/command'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/bookingCommentAnswer'}]
  receiveBookingGroup:
    action: receive
    channel: {$ref: '#/channels/bookingGroup'}
    summary: Book all of several requests, or none.
    description: |
      Such as a family on one flight. One transaction decides and takes the seats, in the order of the list. If one can't be
      booked, all are rejected, the others with the reason `group`. From then on its bookings are priced, confirmed, published
      and cancelled singly, each with `group_id` in its outcome. With `reply_to` the reply comes when all are decided.
      
      The same group again books nothing more, and gets the group as it then is. A known or repeated `request_id` or
      `group_id` (`request_id_reused`) or an unusable one (`invalid_request`) refuses the group, and nothing is stored. A refused group without `reply_to` goes to dead letters.
    messages: [{$ref: '#/channels/bookingGroup/messages/bookingGroup'}]
    bindings: {$ref: 'common.yaml#/operationBindings/command'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/bookingGroupAnswer'}]
  receiveBookingGroupCancel:
    action: receive
    channel: {$ref: '#/channels/bookingGroupCancel'}
    summary: Cancel all bookings of a group.
    description: |
      In one transaction, each as by `booking.cancel`. `not_confirmed` if the group was rejected.
    messages: [{$ref: '#/channels/bookingGroupCancel/messages/bookingGroupCancel'}]
    bindings: {$ref: 'common.yaml#/operationBindings/command'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/bookingGroupCancelAnswer'}]
  receiveBookingOwnGroupCancel:
    action: receive
    channel: {$ref: '#/channels/bookingOwnGroupCancel'}
    summary: The same for a publisher's own bookings.
    description: |
      A booking of others is `not_found`. After the departure it is refused with `flight_departed`.
    messages: [{$ref: '#/channels/bookingOwnGroupCancel/messages/bookingGroupCancel'}]
    bindings: {$ref: 'common.yaml#/operationBindings/command'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/bookingGroupCancelAnswer'}]
  receiveBookingRecord:
    action: receive
    channel: {$ref: '#/channels/bookingRecord'}
    summary: Backfill a booking that another system has confirmed.
    description: |
      For operators, so that reports and forecasts begin with history. It is stored once as confirmed, with these amounts,
      and counted on the day of `confirmed_at`, candies included. Its customer counts as registered, without points. It
      takes no seat, nobody is notified, and its destination need not be registered. `booking.cancel` takes back its
      statistics only. An invalid one without `reply_to` goes to dead letters.
    messages: [{$ref: '#/channels/bookingRecord/messages/bookingRecord'}]
    bindings: {$ref: 'common.yaml#/operationBindings/command'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/bookingRecordAnswer'}]
  receiveDestinationSet:
    action: receive
    channel: {$ref: '#/channels/destinationSet'}
    summary: Register or change a destination.
    description: |
      If `revision` is not greater than the stored one, nothing changes, and the reply is `{"ok": true,
      "superseded": true}`; without `revision` a redelivered older change can win. After `{"ok": true}` every later
      acceptance uses the new fare and taxes. Without `reply_to`, an invalid command goes to dead letters, and so does the
      stored revision with other values (`revision_reused`).

      A new database has San Andrés, Cartagena, Bogotá, Medellín, Cali, Santa Marta and Leticia.
    messages: [{$ref: '#/channels/destinationSet/messages/destinationSet'}]
    bindings: {$ref: 'common.yaml#/operationBindings/command'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/destinationSetAnswer'}]
  receiveFlightSchedule:
    action: receive
    channel: {$ref: '#/channels/flightSchedule'}
    summary: Register or change a flight.
    description: |
      `revision` as in `destination.set`. Fewer seats than are taken is `seats_below_taken`, a destination that is not
      registered `unknown_destination`, and another destination while seats are taken `seats_taken`, so that nobody is
      flown to another place than they booked. After `{"ok": true}` every later acceptance uses the new values. An invalid one
      without `reply_to` goes to dead letters.

      Moving a flight with passengers by more than a day from the past to the future, or back, is refused with
      `flight_departed`, unless the command has `"force": true`.
    messages: [{$ref: '#/channels/flightSchedule/messages/flightSchedule'}]
    bindings: {$ref: 'common.yaml#/operationBindings/command'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/flightScheduleAnswer'}]
  receiveFlightCancel:
    action: receive
    channel: {$ref: '#/channels/flightCancel'}
    summary: Cancel a flight.
    description: |
      For operators. In one transaction its bookings move to `move_to` as far as that has seats, in the order of their numbers, groups
      together or not at all; all others are cancelled, and undecided ones rejected. Up to nine bookings under one e-mail address stay
      together like a group where one of them is a child's. With `preview` or `dry_run` the reply says what would happen. The
      same command again moves and cancels nothing. A flight that has left is refused with `flight_departed`, unless the
      command has `"force": true`.
    messages: [{$ref: '#/channels/flightCancel/messages/flightCancel'}]
    bindings: {$ref: 'common.yaml#/operationBindings/command'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/flightCancelAnswer'}]
  receiveCustomerForget:
    action: receive
    channel: {$ref: '#/channels/customerForget'}
    summary: Erase a person's data (GDPR).
    description: |
      For operators. Names, addresses and comments of the decided bookings are erased. Numbers, amounts and dates stay, so the
      statistics don't change. `letters` lists the dead letters that are about these bookings or have the address; an
      operator decides about them.

      Where only a former address of a booking matches, only that address is erased. `upcoming` lists the erased bookings
      whose flights are still to come, and `pending` the undecided ones, which stay. With `preview` or `dry_run` the reply says what
      would happen.
    messages: [{$ref: '#/channels/customerForget/messages/customerForget'}]
    bindings: {$ref: 'common.yaml#/operationBindings/command'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/customerForgetAnswer'}]
  receiveBookingResend:
    action: receive
    channel: {$ref: '#/channels/bookingResend'}
    summary: Mail a booking again.
    description: |
      For operators. The mail shows the booking as it is now, and goes to its present address. `{"ok": true}` means that
      the mail is on its way; `query.history` tells what has become of it. Cancelled and rejected bookings get their mail, too.
    messages: [{$ref: '#/channels/bookingResend/messages/bookingResend'}]
    bindings: {$ref: 'common.yaml#/operationBindings/command'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/bookingResendAnswer'}]
  receiveQueryBooking:
    action: receive
    channel: {$ref: '#/channels/queryBooking'}
    summary: One booking.
    description: |
      The booking as it is now, with the fields of its outcome and the present `departs_at`; or its `status` `pending`;
      `not_found`.
    messages: [{$ref: '#/channels/queryBooking/messages/queryBooking'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryBookingAnswer'}]
  receiveQueryOwnBooking:
    action: receive
    channel: {$ref: '#/channels/queryOwnBooking'}
    summary: The same for a publisher's own bookings.
    description: |
      A booking of others is `not_found`.
    messages: [{$ref: '#/channels/queryOwnBooking/messages/queryBooking'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryBookingAnswer'}]
  receiveQueryDestination:
    action: receive
    channel: {$ref: '#/channels/queryDestination'}
    summary: The fare and taxes of one destination.
    description: |
      In force now; `not_found`.
    messages: [{$ref: '#/channels/queryDestination/messages/queryDestination'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryDestinationAnswer'}]
  receiveQueryDestinations:
    action: receive
    channel: {$ref: '#/channels/queryDestinations'}
    summary: The fare and taxes of every destination.
    messages: [{$ref: '#/channels/queryDestinations/messages/queryDestinations'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryDestinationsAnswer'}]
  receiveQueryFlight:
    action: receive
    channel: {$ref: '#/channels/queryFlight'}
    summary: One flight.
    description: |
      With `seats` and `seats_taken`; `not_found`.
    messages: [{$ref: '#/channels/queryFlight/messages/queryFlight'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryFlightAnswer'}]
  receiveQueryFlights:
    action: receive
    channel: {$ref: '#/channels/queryFlights'}
    summary: Flights by departure.
    description: |
      Ask again with `next` as `after` until there is no `next`. Days are those of `REPORT_TIME_ZONE`.
    messages: [{$ref: '#/channels/queryFlights/messages/queryFlights'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryFlightsAnswer'}]
  receiveQueryBookings:
    action: receive
    channel: {$ref: '#/channels/queryBookings'}
    summary: Bookings by number.
    description: |
      Ask again with `next` as `after` until there is no `next`. Days are those of the request in `REPORT_TIME_ZONE`.
    messages: [{$ref: '#/channels/queryBookings/messages/queryBookings'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryBookingsAnswer'}]
  receiveQueryOwnBookings:
    action: receive
    channel: {$ref: '#/channels/queryOwnBookings'}
    summary: The bookings of one publisher.
    description: |
      As `query.bookings`.
    messages: [{$ref: '#/channels/queryOwnBookings/messages/queryBookings'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryBookingsAnswer'}]
  receiveQueryQuote:
    action: receive
    channel: {$ref: '#/channels/queryQuote'}
    summary: What a booking would cost.
    description: |
      At the fare and taxes in force now; books nothing. With a `flight_id` the reply repeats it, and has a `reason`
      if the flight can't be booked now. `unknown_destination`.
    messages: [{$ref: '#/channels/queryQuote/messages/queryQuote'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryQuoteAnswer'}]
  receiveQueryReport:
    action: receive
    channel: {$ref: '#/channels/queryReport'}
    summary: The statistics.
    description: |
      A day is that of the outcome in `REPORT_TIME_ZONE` (America/Bogota); a cancellation reduces the day of the
      confirmation. A rejected request counts for its destination only if that is registered. While statistics are being
      rebuilt the report says `"rebuilding": true`.

      `sold` and `refunded` are for accounts: neither changes when the time is over.
    messages: [{$ref: '#/channels/queryReport/messages/queryReport'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryReportAnswer'}]
  receiveQueryOwnReport:
    action: receive
    channel: {$ref: '#/channels/queryOwnReport'}
    summary: The statistics of one publisher.
    description: |
      As `query.report`. The first 1,000 publishers have statistics of their own; for others it is `unavailable`.
    messages: [{$ref: '#/channels/queryOwnReport/messages/queryReport'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryReportAnswer'}]
  receiveQueryForecast:
    action: receive
    channel: {$ref: '#/channels/queryForecast'}
    summary: The bookings that are expected.
    description: |
      It begins with today (in `REPORT_TIME_ZONE`), whose count so far is not used; the history ends yesterday. The
      total is forecast from the summed counts, so the destinations need not add up to it.
    messages: [{$ref: '#/channels/queryForecast/messages/queryForecast'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryForecastAnswer'}]
  receiveQueryAdvice:
    action: receive
    channel: {$ref: '#/channels/queryAdvice'}
    summary: Candies to buy, and fares to change.
    description: |
      Nothing of it is carried out by itself: `destination.set` changes a fare.
    messages: [{$ref: '#/channels/queryAdvice/messages/queryAdvice'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryAdviceAnswer'}]
  receiveQueryAsk:
    action: receive
    channel: {$ref: '#/channels/queryAsk'}
    summary: A question in Spanish or English, in own words.
    description: |
      Every number in `answer` stands in `facts` or in the question. Nothing is ever changed by a question.
      `understood` is the question that was answered. `not_understood` names the words that stand in the way, and has
      `suggestions`. `unavailable` means that too many ask at a time or a service that it needs is unavailable.
      It needs the service assistant, which is optional.
    messages: [{$ref: '#/channels/queryAsk/messages/queryAsk'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryAskAnswer'}]
  receiveQueryCustomer:
    action: receive
    channel: {$ref: '#/channels/queryCustomer'}
    summary: One customer.
    description: |
      `not_found` before the first confirmed booking of the address.
    messages: [{$ref: '#/channels/queryCustomer/messages/queryCustomer'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryCustomerAnswer'}]
  receiveQueryFind:
    action: receive
    channel: {$ref: '#/channels/queryFind'}
    summary: Bookings by number, id, address or name.
    description: |
      For operators; the latest first, in pages. The words of a name, or their beginnings, may have any order, letter case and accents.

      Bookings with that number or id come on the first page. Names have no index: a page has what a scan from the latest
      booking backwards finds in half a second, so it may be empty although it has a `next`.
    messages: [{$ref: '#/channels/queryFind/messages/queryFind'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryFindAnswer'}]
  receiveQueryHistory:
    action: receive
    channel: {$ref: '#/channels/queryHistory'}
    summary: What has happened to a booking.
    description: |
      For operators; the oldest step first, in pages. The reply about a pending booking says what it waits for.
    messages: [{$ref: '#/channels/queryHistory/messages/queryHistory'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryHistoryAnswer'}]
  receiveQueryOwnHistory:
    action: receive
    channel: {$ref: '#/channels/queryOwnHistory'}
    summary: The same for a publisher's own bookings.
    description: |
      A booking of others is `not_found`.
    messages: [{$ref: '#/channels/queryOwnHistory/messages/queryHistory'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryHistoryAnswer'}]
  receiveQueryPassengers:
    action: receive
    channel: {$ref: '#/channels/queryPassengers'}
    summary: Who has a seat on a flight.
    description: |
      For operators; by booking number, in pages. With `lost_seat` it lists whom the flight's cancellation has left
      without a booking.
    messages: [{$ref: '#/channels/queryPassengers/messages/queryPassengers'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryPassengersAnswer'}]
  receiveQueryChanges:
    action: receive
    channel: {$ref: '#/channels/queryChanges'}
    summary: Who has changed which fare, departure or number of seats.
    description: |
      For operators; of a `destination` or a `flight_id`, latest first, in pages.
    messages: [{$ref: '#/channels/queryChanges/messages/queryChanges'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryChangesAnswer'}]
  receiveQueryComments:
    action: receive
    channel: {$ref: '#/channels/queryComments'}
    summary: What passengers write.
    description: |
      For operators; latest first, in pages. One comment in four is misread: sums are more reliable.
    messages: [{$ref: '#/channels/queryComments/messages/queryComments'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/queryCommentsAnswer'}]
  sendBookingAccepted:
    action: send
    channel: {$ref: '#/channels/bookingAccepted'}
    summary: A request is stored and pending.
    description: Not for a request that is rejected at once.
    messages: [{$ref: '#/channels/bookingAccepted/messages/bookingAccepted'}]
    bindings: {$ref: 'common.yaml#/operationBindings/event'}
    x-service: booking-intake
  sendBookingPriced:
    action: send
    channel: {$ref: '#/channels/bookingPriced'}
    summary: An accepted request has its price.
    messages: [{$ref: '#/channels/bookingPriced/messages/bookingPriced'}]
    bindings: {$ref: 'common.yaml#/operationBindings/event'}
    x-service: pricing
  sendBookingConfirmed:
    action: send
    channel: {$ref: '#/channels/bookingNotifications'}
    summary: A booking is confirmed.
    messages: [{$ref: '#/channels/bookingNotifications/messages/bookingConfirmed'}]
    bindings: {$ref: 'common.yaml#/operationBindings/event'}
    x-service: booking-intake
  sendBookingRejected:
    action: send
    channel: {$ref: '#/channels/bookingNotifications'}
    summary: A request is rejected.
    messages: [{$ref: '#/channels/bookingNotifications/messages/bookingRejected'}]
    bindings: {$ref: 'common.yaml#/operationBindings/event'}
    x-service: booking-intake
  sendBookingCancelled:
    action: send
    channel: {$ref: '#/channels/bookingNotifications'}
    summary: A confirmed booking is cancelled.
    messages: [{$ref: '#/channels/bookingNotifications/messages/bookingCancelled'}]
    bindings: {$ref: 'common.yaml#/operationBindings/event'}
    x-service: booking-intake
  sendBookingChanged:
    action: send
    channel: {$ref: '#/channels/bookingNotifications'}
    summary: A confirmed booking has another name, address, flight or departure.
    messages: [{$ref: '#/channels/bookingNotifications/messages/bookingChanged'}]
    bindings: {$ref: 'common.yaml#/operationBindings/event'}
    x-service: booking-intake
  sendBookingRecorded:
    action: send
    channel: {$ref: '#/channels/bookingRecorded'}
    summary: A booking was brought in from another system, or cancelled after that.
    messages: [{$ref: '#/channels/bookingRecorded/messages/bookingRecorded'}]
    bindings: {$ref: 'common.yaml#/operationBindings/event'}
    x-service: booking-intake
  sendCandyAccounted:
    action: send
    channel: {$ref: '#/channels/candyAccounted'}
    summary: A confirmed booking gets candies.
    description: For passengers younger than `CANDY_MAX_AGE` (12).
    messages: [{$ref: '#/channels/candyAccounted/messages/candyAccounted'}]
    bindings: {$ref: 'common.yaml#/operationBindings/event'}
    x-service: candy-accounting
  sendLoyaltyAwarded:
    action: send
    channel: {$ref: '#/channels/loyaltyAwarded'}
    summary: A confirmed booking brings points.
    messages: [{$ref: '#/channels/loyaltyAwarded/messages/loyaltyAwarded'}]
    bindings: {$ref: 'common.yaml#/operationBindings/event'}
    x-service: booking-intake
  sendBookingOutcome:
    action: send
    channel: {$ref: '#/channels/bookingOutcomes'}
    summary: The outcome of a publisher's request, or a cancellation.
    messages:
      - {$ref: '#/channels/bookingOutcomes/messages/bookingConfirmed'}
      - {$ref: '#/channels/bookingOutcomes/messages/bookingRejected'}
      - {$ref: '#/channels/bookingOutcomes/messages/bookingCancelled'}
    bindings: {$ref: 'common.yaml#/operationBindings/event'}
    x-service: booking-intake
  sendCustomerRegistered:
    action: send
    channel: {$ref: '#/channels/customerEvents'}
    summary: An e-mail address has its first confirmed booking.
    messages: [{$ref: '#/channels/customerEvents/messages/customerRegistered'}]
    bindings: {$ref: 'common.yaml#/operationBindings/event'}
    x-service: booking-intake
  receiveDeadLetterList:
    action: receive
    channel: {$ref: '#/channels/deadLetterList'}
    summary: "The selected letters, latest first, in pages."
    messages: [{$ref: '#/channels/deadLetterList/messages/deadLetterList'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/deadLetterListAnswer'}]
    x-service: dead-letter
  receiveDeadLetterSummary:
    action: receive
    channel: {$ref: '#/channels/deadLetterSummary'}
    summary: "Letters grouped by service, reason and kind of error. Errors that only differ in numbers and ids are of one kind."
    messages: [{$ref: '#/channels/deadLetterSummary/messages/deadLetterSummary'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/deadLetterSummaryAnswer'}]
    x-service: dead-letter
  receiveDeadLetterShow:
    action: receive
    channel: {$ref: '#/channels/deadLetterShow'}
    summary: "One letter with all that is known about it."
    messages: [{$ref: '#/channels/deadLetterShow/messages/deadLetterShow'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/deadLetterShowAnswer'}]
    x-service: dead-letter
  receiveDeadLetterExport:
    action: receive
    channel: {$ref: '#/channels/deadLetterExport'}
    summary: "Letters whole, as JSON lines, a piece at a time."
    messages: [{$ref: '#/channels/deadLetterExport/messages/deadLetterExport'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/deadLetterExportAnswer'}]
    x-service: dead-letter
  receiveDeadLetterReplay:
    action: receive
    channel: {$ref: '#/channels/deadLetterReplay'}
    summary: Sends letters back to the queues they came from, with their ids.
    description: |
      By default it sends 1, then 2, 5, 20, 100 and 500 at a time, each step after all letters before took effect. A letter that
      fails again becomes a dead letter at once. Like every change of letters it is done once for each `message_id`.
    messages: [{$ref: '#/channels/deadLetterReplay/messages/deadLetterReplay'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/deadLetterReplayAnswer'}]
    x-service: dead-letter
  receiveDeadLetterReplays:
    action: receive
    channel: {$ref: '#/channels/deadLetterReplays'}
    summary: "The latest 50 replays, the latest first, or one."
    messages: [{$ref: '#/channels/deadLetterReplays/messages/deadLetterReplays'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/deadLetterReplaysAnswer'}]
    x-service: dead-letter
  receiveDeadLetterPause:
    action: receive
    channel: {$ref: '#/channels/deadLetterPause'}
    summary: "Stops a replay. Results of letters that were sent still count."
    messages: [{$ref: '#/channels/deadLetterPause/messages/deadLetterPause'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/deadLetterPauseAnswer'}]
    x-service: dead-letter
  receiveDeadLetterResume:
    action: receive
    channel: {$ref: '#/channels/deadLetterResume'}
    summary: "Continues a stopped replay, with few letters first."
    messages: [{$ref: '#/channels/deadLetterResume/messages/deadLetterResume'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/deadLetterResumeAnswer'}]
    x-service: dead-letter
  receiveDeadLetterEdit:
    action: receive
    channel: {$ref: '#/channels/deadLetterEdit'}
    summary: "Gives an open letter another body, or changes the bodies of all open letters of a selection; the originals are kept."
    messages: [{$ref: '#/channels/deadLetterEdit/messages/deadLetterEdit'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/deadLetterEditAnswer'}]
    x-service: dead-letter
  receiveDeadLetterDiscard:
    action: receive
    channel: {$ref: '#/channels/deadLetterDiscard'}
    summary: "Marks open letters as not needed."
    messages: [{$ref: '#/channels/deadLetterDiscard/messages/deadLetterDiscard'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/deadLetterDiscardAnswer'}]
    x-service: dead-letter
  receiveDeadLetterUndo:
    action: receive
    channel: {$ref: '#/channels/deadLetterUndo'}
    summary: "Undoes a discard or an edit."
    messages: [{$ref: '#/channels/deadLetterUndo/messages/deadLetterUndo'}]
    bindings: {$ref: 'common.yaml#/operationBindings/query'}
    reply:
      address: {$ref: 'common.yaml#/replyTo'}
      channel: {$ref: '#/channels/replies'}
      messages: [{$ref: '#/channels/replies/messages/deadLetterUndoAnswer'}]
    x-service: dead-letter
  sendDeadLetterGroupOpened:
    action: send
    channel: {$ref: '#/channels/deadLetterGroupOpened'}
    summary: Dead letters of a new kind came.
    description: Use it to alert people.
    messages: [{$ref: '#/channels/deadLetterGroupOpened/messages/deadLetterGroupOpened'}]
    bindings: {$ref: 'common.yaml#/operationBindings/event'}
    x-service: dead-letter
  sendDeadLetter:
    action: send
    channel: {$ref: '#/channels/deadLetters'}
    summary: A message could not be processed.
    messages: [{$ref: '#/channels/deadLetters/messages/deadLetter'}]
    bindings: {$ref: 'common.yaml#/operationBindings/event'}
    x-service: any

components:
  securitySchemes:
    user:
      type: userPassword
      description: A user of RabbitMQ with the right to write to `bookings`, and to declare and bind queues of their own.
  schemas:
    deadLetterLine:
      $ref: schemas/dead-letter.line.json
