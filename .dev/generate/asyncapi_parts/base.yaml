# The parts of the AsyncAPI documents that belong to no single route or queue. After a change, run ./dev generate.
# References are relative to Shared/AsyncAPI.

# asyncapi.yaml, without channels and operations.
document:
  asyncapi: 3.0.0
  info:
    title: Caramelo
    version: 2.1.0
    description: |
      Flight bookings over RabbitMQ (AMQP 0-9-1). Publish to the exchange `bookings`, with your login in place of
      `{publisher}`. A shop needs only the operations with the tag `shop`:

      1. Search with `query.flights.{publisher}`.
      2. Hold the seats and the fare with `seats.hold.{publisher}`, and take the payment. If the payment fails, send
         `seats.release.{publisher}`.
      3. Book one or more seats with `booking.group.{publisher}`. The reply contains the outcomes.
      4. Show a trip with `query.trip.{publisher}`. Change it with `trip.change.{publisher}`, `trip.exchange.{publisher}`
         or `trip.cancel.{publisher}`.
      5. Consume later changes and cancellations from your queue `{publisher}.outcomes`, and reconcile with
         `query.bookings.{publisher}`.

      `booking.request` is for bulk loads. `booking_notifications` carries the outcomes of all publishers, so a
      publisher's login may not bind it.

      Minor releases only add to this contract, except that channels and messages marked `x-internal` may change. The
      services' queues are internal: always publish to an exchange.

      The manual describes the rules, in the folder `docs/integrating`:

      - `shop.md`: routing keys, the publisher of a request, and what to do without a reply
      - `checkout.md` and `trips.md`: selling, changing and refunding
      - `publishing.md`: bodies, exactly-once processing, deduplication by `request_id`, replies, timeouts and dead letters
      - `bookings.md`: outcomes, prices and loyalty points
      - `listening.md`: events

      For each message, `schemas/` contains a JSON Schema (draft 2020-12), and `examples/` contains at least two bodies. A
      schema's `$id` is only an identifier, and cannot be downloaded. Two extensions hold what AsyncAPI cannot express:
      `x-amqp-properties` has a message's AMQP properties, and `x-queue` has a queue's arguments, bindings and consumer.

      **Replies.** A reply goes to the queue in `reply_to`. Its `correlation_id` has the same bytes as the message's
      `correlation_id`, or as the `message_id` if the message has no `correlation_id`. A reply can be lost, so repeat the
      message with the same ids after a timeout. `query.history.{publisher}` tells what a pending booking is waiting for.
      In the replies to `booking.group` and `trip.exchange`, the entry of an invalid member has its `problems`, as far as
      they fit into the message.

      **Trips and history.** While a passenger can no longer take two flights in the order in which they were sold, the
      reply to `query.trip` lists those flights in `out_of_order`. In `query.history` and `query.sales`, `by` names who
      caused a step or row; a publisher sees only its own name.

      **Field names.** A name that differs from a field's name only in letter case and the separators `_`, `-`, `.` and
      space (`flightId`, `HasPet`, `move-to`) is accepted for that field, unless the exact name is also present. Two such
      variants with different values make the field invalid. The schemas show only the standard spelling.

      **Unknown fields.** A request, command or query with an unknown field or an unusable value has no effect. The result
      is `invalid_request`, and `problems` names the field. An unknown field that is `null` counts as absent, and names that
      begin with `x_`, `$`, `@` or `_` are free for your own use. In replies and events, ignore the fields that you do not
      know.

      **Unset values.** A time before 1971 in a command is `invalid_request`. The nil UUID counts as no `message_id`.
      Without a `message_id`, a CloudEvent's `source` and `id` identify its duplicates.

      **Packaging.** If the sender's library has wrapped a command or query, Caramelo unwraps it. The supported forms are
      gzip, deflate, JSON inside a JSON string, MassTransit, CloudEvents and NestJS envelopes, Celery tasks, Node.js
      Buffers, AMQP 1.0 string and binary values, and kombu's typed values. The query body `[]` is treated as `{}`.

      **Dry runs.** `preview` and `dry_run` are two names for the same field. A command or request that sets the field to
      true never takes effect. A command that does not support previews is refused with `invalid_request`; it has no
      outcome, and its id remains unused.

      **Ordering.** Commands about the same booking that are published on the same channel take effect in publishing
      order. The same applies to commands that set the tariff, or the same flight, destination or publisher. If a booking's
      request is still queued or pending, a command about the booking waits for the outcome. A replayed dead letter arrives
      late. Events can arrive in any order; the field `change` identifies the latest version of a booking.

      A refused command or query gets the reply `{"ok": false, "code", "detail", "problems"}`:
  defaultContentType: application/json

  servers:
    broker:
      host: '{host}:{port}'
      pathname: /{vhost}
      protocol: amqp
      protocolVersion: 0.9.1
      description: RabbitMQ. Caramelo declares all exchanges and queues below, so clients do not have to.
      variables:
        host: {default: 127.0.0.1}
        port: {default: '5672'}
        vhost: {default: '', description: 'Percent-encoded. An empty value means the vhost `/`.'}
      security:
        - $ref: '#/components/securitySchemes/user'
  components:
    securitySchemes:
      user:
        type: userPassword
        description: >-
          A RabbitMQ user. A shop gets a publisher's login, which may publish to `bookings`, declare reply queues, and
          consume its own outcomes.
    tags:
      shop: {name: shop, description: 'What a shop needs to sell, change and refund trips.'}
    schemas:
      deadLetterLine:
        $ref: schemas/dead-letter.line.json

# The operations that docs/integrating/shop.md recommends. They come first in the document, with the tag `shop`.
shop_operations:
  - receiveQueryOwnFlights
  - receiveSeatsOwnHold
  - receiveSeatsOwnRelease
  - receiveBookingOwnGroup
  - receiveQueryOwnTrip
  - receiveTripOwnChange
  - receiveTripOwnExchange
  - receiveTripOwnCancel
  - sendOwnOutcome
  - receiveQueryOwnBookings
  - receiveQueryOwnHistory

# The meaning of each refusal code, for the table at the end of the description above.
codes:
  invalid_request: A field is invalid or unknown. `problems` describes the error in each field.
  not_found: The booking, group, customer, destination, flight or dead letter does not exist.
  not_confirmed: >-
    The booking was rejected. A change, exchange or comment also gets this code for a cancelled booking, and a change of the
    flight gets it for a backfilled booking. For `booking.resend`, the code means that the booking was backfilled, or has
    no e-mail address.
  unknown_destination: The destination is not registered.
  unknown_flight: The flight is not scheduled.
  flight_cancelled: The flight was cancelled. For `flight.cancel`, this is a flight in `move_to`.
  wrong_destination: The new flight goes to a different destination.
  wrong_origin: The new flight departs from a different origin.
  flight_departed: >-
    The booking's flight, or a flight in the command, has departed, or a new departure time requires `force`. Only a
    key without a publisher's name can override this refusal, where the command has `force`.
  sale_closed: The flight's `sale_ends_at` has passed, or the flight or destination has no price yet.
  flight_full: The flight has too few free seats.
  price_changed: The new flight costs more than the booking, and the key has a publisher's name.
  too_many_holds: The publisher would hold more seats than its terms or `HOLD_MAX_SEATS` allow. Ask the airline.
  seats_below_taken: The new number of seats is less than the number of seats taken or held.
  seats_taken: The flight's destination or origin cannot be replaced, because seats are taken or held.
  flight_changed: The flight does not have the values in `replaces`. Get it with `query.flight`, and decide again.
  tariff_changed: The stored tariff is not the revision in `replaces`. Get it with `query.tariff`, and edit it again.
  request_id_reused: >-
    The id was already used with different contents, belongs to another publisher's verified or erased booking, or
    occurs twice in a group or exchange.
  erased: >-
    `customer.forget` has erased the booking's personal data. The booking accepts no new name, e-mail address,
    phone number or comment, and no mail is sent for it.
  not_understood: No query answers the question. `suggestions` lists questions that can be answered.
  unavailable: >-
    No separate statistics are kept for the publisher, too many questions are in progress, or a service that the
    question needs is unavailable.
  wrong_state: The state of the dead letter, action or replay does not allow the operation.

# common.yaml: the parts that many messages, channels and operations share.
common:
  correlationId:
    location: $message.header#/correlation_id
    description: >-
      The AMQP property `correlation_id`; copied to all messages that follow from a message. The reply to a message without
      this property has the message's `message_id` here.
  parameters:
    publisher:
      description: The publisher's name, which is its login.
      examples: [shop-7]
  replyTo:
    location: $message.header#/reply_to
    description: The AMQP property `reply_to`, a queue.
  channelBindings:
    bookings:
      amqp:
        is: routingKey
        exchange: {name: bookings, type: topic, durable: true, autoDelete: false, vhost: /}
        bindingVersion: 0.3.0
  operationBindings:
    command:
      amqp:
        deliveryMode: 2
        ack: true
        bindingVersion: 0.3.0
        x-publishers: {mandatory: true, confirms: true}
    query:
      amqp:
        ack: true
        bindingVersion: 0.3.0
        x-publishers: {mandatory: true}
    # Not mandatory, because an event may have no listener.
    event:
      amqp:
        deliveryMode: 2
        mandatory: false
        timestamp: true
        bindingVersion: 0.3.0
        x-confirms: true

# The exchanges other than `bookings`. A fanout exchange ignores the routing key, which is the name of the event.
exchanges:
  booking_notifications:
    address: '{event}'
    description: >-
      Every outcome, cancellation and change of all publishers, at least once, for a CRM or a data warehouse. Bind a durable
      queue of your own, and acknowledge a message when you have handled it. A publisher's login may not bind this exchange;
      consume `{publisher}.outcomes` instead.
  booking_outcomes:
    address: '{publisher}.{status}'
    description: >-
      The messages of `booking_notifications`, routed by publisher and status, such as `shop-7.confirmed`. This allows
      each publisher to be restricted to its own outcomes. The queue `{publisher}.outcomes` is already bound here.
    parameters:
      publisher: {description: The publisher of the request.}
  event_bundles:
    address: 'bundled.{event}'
    description: >-
      A second copy of the events, for Caramelo's own services. The events from one batch of work are bundled in one
      message; a single event is sent unwrapped. Here, `booking.rejected` includes `destination` only if the destination
      is registered. The exchange also receives messages that are published to `booking_notifications` without a routing
      key, and the messages for `booking_outcomes`, with the key `{publisher}.{status}`.
    messages:
      eventBundle: {$ref: 'events.yaml#/eventBundle'}
    x-internal: true
  customer_events:
    address: customer.registered
    description: New e-mail addresses, each at least once. Bind a durable queue of your own.
  dead-letters:
    address: '{queue}'
    description: Messages that could not be processed. The routing key is the queue they came from.
    parameters:
      queue: {description: 'One of the queues below, such as `booking-intake.requests`.'}
    messages:
      deadLetter: {$ref: 'events.yaml#/deadLetter'}

# Not a part of the services' topology, so it has no `x-queue`.
own_outcomes:
  address: '{publisher}.outcomes'
  description: >-
    A publisher's durable queue, which is created with its login and bound to `booking_outcomes`. Do not declare the queue.
    Events arrive at least once and in any order: deduplicate them by `event_id`, and merge them by `change`. The queue
    also receives the replies to messages that name it in `reply_to`.

replies:
  address: null
  description: The queue that the message named in `reply_to`; replies come through the default exchange.

quarantines: >-
  Messages that a queue's consumers have returned three or more times. A separate process handles them, in batches of up
  to 64 on the first attempt, and individually after that. A message that crashes the process on four attempts becomes
  a dead letter. These queues have no bindings: the services publish to them through the default exchange.

retries: >-
  Failed messages that are waiting for a retry. `x-delays` has the retry schedule in milliseconds for each value of
  `FAST_RETRY`; a broker has the queues of only one schedule. A message that still fails after the last delay becomes a
  dead letter. Each delay has a queue, bound to a fanout exchange of the same name. The routing key names the queue to
  which the default exchange returns the message after the delay.

# Messages and operations that have no route.
messages:
  eventBundle:
    name: bundle
    title: Bundle of events
    summary: Several events of the same type in one message.
    contentType: application/json
    headers: {$ref: schemas/headers.json}
    payload: {$ref: schemas/bundle.json}
    x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/internal'}
    x-internal: true
  deadLetter:
    name: dead.letter
    title: Dead letter
    summary: 'A message that could not be processed: its original body and headers, with the reason, place and time of the failure.'
    contentType: application/json
    headers: {$ref: schemas/dead-letter.headers.json}
    x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/dead_letter'}
operations:
  sendDeadLetter:
    action: send
    channel: {$ref: '#/channels/deadLetters'}
    summary: A message could not be processed.
    messages: [{$ref: '#/channels/deadLetters/messages/deadLetter'}]
    bindings: {$ref: 'common.yaml#/operationBindings/event'}
    x-service: any
