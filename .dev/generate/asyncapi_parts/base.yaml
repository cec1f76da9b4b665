# The parts of the AsyncAPI documents that belong to no single route or queue. After a change, run ./dev generate.
# References are relative to Shared/AsyncAPI.

# asyncapi.yaml, without channels and operations.
document:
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
  components:
    securitySchemes:
      user:
        type: userPassword
        description: A user of RabbitMQ with the right to write to `bookings`, and to declare and bind queues of their own.
    schemas:
      deadLetterLine:
        $ref: schemas/dead-letter.line.json

# The meaning of each refusal code, for the table at the end of the description above.
codes:
  invalid_request: The body is invalid. `problems` describes the error in each field.
  not_found: The booking, group, customer, destination, flight or dead letter does not exist.
  not_confirmed: >-
    The booking was rejected. A change or comment also gets this code for a cancelled booking, and a change of the
    flight gets it for a backfilled booking. For `booking.resend`, the code means that the booking is pending, was
    backfilled, or has no e-mail address.
  unknown_destination: The destination is not registered.
  unknown_flight: The flight is not scheduled.
  flight_cancelled: The flight was cancelled. For `flight.cancel`, this is the flight in `move_to`.
  wrong_destination: The new flight goes to a different destination.
  flight_departed: >-
    The booking's flight, the flight to cancel, or the new flight has departed, or a new departure time requires
    `force`. The cancellation of a booking or group gets this code only if its key has a publisher's name.
  flight_full: The new flight has no free seat.
  seats_below_taken: The new number of seats is less than the number of seats taken.
  seats_taken: The flight's destination cannot change, because seats are taken.
  request_id_reused: >-
    The id was already used with different contents, belongs to another publisher's verified or erased booking, or
    occurs twice in a group.
  erased: >-
    `customer.forget` has erased the booking's personal data. The booking accepts no new name, e-mail address or
    comment, and no mail is sent for it.
  not_understood: No query answers the question. `suggestions` lists questions that can be answered.
  unavailable: >-
    No separate statistics are kept for the publisher, too many questions are in progress, or a service that the
    question needs is unavailable.
  wrong_state: The state of the dead letter, action or replay does not allow the operation.

# common.yaml: the parts that many messages, channels and operations share.
common:
  correlationId:
    location: $message.header#/correlation_id
    description: The AMQP property `correlation_id`; copied to all messages that follow from a message.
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
    # Not mandatory, since perhaps nobody else listens.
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
      Every outcome, cancellation and change, at least once. Bind a durable queue of your own, and acknowledge a message when you
      have handled it.
  booking_outcomes:
    address: '{publisher}.{status}'
    description: >-
      The messages of `booking_notifications` by publisher and status, such as `shop-7.confirmed`, so that each publisher can be given
      its own and no others.
    parameters:
      publisher: {description: The publisher of the request.}
  event_bundles:
    address: 'bundled.{event}'
    description: >-
      A second copy of the events, for Caramelo's own services: all events that one batch of work led to in one message, or a lone
      event as it is. A `booking.rejected` has no `destination` here unless that is registered. Messages that are published to
      `booking_notifications` without a routing key come here, too. So do the messages for `booking_outcomes`, by `{publisher}.{status}`.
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

replies:
  address: null
  description: The queue that the message named in `reply_to`; replies come through the default exchange.

quarantines: >-
  Messages that came back from the queue's consumers three times or more. A separate process handles them: up to 64 together at
  first, each alone from its second start on. A message that ends the process at four starts goes to dead letters. No exchange
  is bound to it: the services publish to it by its name.

retries: >-
  Failed messages that wait to be tried again: `x-delays` has the retry schedule, in milliseconds.
  After the last delay a message goes to dead letters. Each delay is a queue, bound to a fanout exchange of the same name. The
  routing key is the queue to which the default exchange returns the message afterwards.

# Messages and operations that have no route.
messages:
  eventBundle:
    name: bundle
    title: Bundle of events
    summary: Events of one kind together.
    contentType: application/json
    headers: {$ref: schemas/headers.json}
    payload: {$ref: schemas/bundle.json}
    x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/internal'}
    x-internal: true
  deadLetter:
    name: dead.letter
    title: Dead letter
    summary: 'A message that could not be processed: its bytes and headers, and why, where and when.'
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
