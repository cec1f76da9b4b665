# Events, and the messages between the services.
bookingAccepted:
  name: booking.accepted
  title: Booking accepted
  summary: A request is stored and pending.
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/booking.accepted.json}
  bindings: {amqp: {messageType: booking.accepted, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/event'}
bookingPriced:
  name: booking.priced
  title: Booking priced
  summary: An accepted request has its price.
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/booking.priced.json}
  bindings: {amqp: {messageType: booking.priced, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/event'}
bookingConfirmed:
  name: booking.confirmed
  title: Booking confirmed
  summary: Final outcome.
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/booking.confirmed.json}
  bindings: {amqp: {messageType: booking.confirmed, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/event'}
bookingRejected:
  name: booking.rejected
  title: Booking rejected
  summary: Final outcome.
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/booking.rejected.json}
  bindings: {amqp: {messageType: booking.rejected, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/event'}
bookingCancelled:
  name: booking.cancelled
  title: Booking cancelled
  summary: After a confirmation.
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/booking.cancelled.json}
  bindings: {amqp: {messageType: booking.cancelled, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/event'}
bookingChanged:
  name: booking.changed
  title: Booking changed
  summary: After a confirmation, any number of times.
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/booking.changed.json}
  bindings: {amqp: {messageType: booking.changed, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/event'}
bookingRecorded:
  name: booking.recorded
  title: Booking recorded
  summary: A booking of another system was brought in or cancelled.
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/booking.recorded.json}
  bindings: {amqp: {messageType: booking.recorded, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/event'}
candyAccounted:
  name: candy.accounted
  title: Candies accounted
  summary: The candies of a confirmed booking.
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/candy.accounted.json}
  bindings: {amqp: {messageType: candy.accounted, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/event'}
loyaltyAwarded:
  name: loyalty.awarded
  title: Loyalty points awarded
  summary: The points of a confirmed booking.
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/loyalty.awarded.json}
  bindings: {amqp: {messageType: loyalty.awarded, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/event'}
customerRegistered:
  name: customer.registered
  title: Customer registered
  summary: First confirmed booking of an e-mail address.
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/customer.registered.json}
  bindings: {amqp: {messageType: customer.registered, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/event'}
eventBundle:
  name: bundle
  title: Bundle of events
  summary: Events of one kind together.
  contentType: application/json
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/bundle.json}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/internal'}
  x-internal: true
quoteFared:
  name: quote.fared
  title: Quote with its fare
  summary: A query.quote on its way to pricing.
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/quote.fared.json}
  bindings: {amqp: {messageType: quote.fared, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/query'}
  x-internal: true
customerForgotten:
  name: customer.forgotten
  title: Person erased
  summary: Which dead letters have the address?
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/customer.forgotten.json}
  bindings: {amqp: {messageType: customer.forgotten, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/query'}
  x-internal: true
mailRequested:
  name: mail.requested
  title: Mail requested
  summary: A booking to be mailed again.
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/mail.requested.json}
  bindings: {amqp: {messageType: mail.requested, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/internal'}
  x-internal: true
mailReported:
  name: mail.reported
  title: Mails reported
  summary: Mails that were sent, or not.
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/mail.reported.json}
  bindings: {amqp: {messageType: mail.reported, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/internal'}
  x-internal: true
eventRefused:
  name: event.refused
  title: Event refused
  summary: An event that is to be published again later.
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/event.refused.json}
  bindings: {amqp: {messageType: event.refused, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/internal'}
  x-internal: true
figuresSettled:
  name: figures.settled
  title: Settled
  summary: How many bookings are decided.
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/figures.settled.json}
  bindings: {amqp: {messageType: figures.settled, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/internal'}
  x-internal: true
figuresCheckpoint:
  name: figures.checkpoint
  title: Checkpoint
  summary: How many bookings are decided, and who gets candies.
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/figures.checkpoint.json}
  bindings: {amqp: {messageType: figures.checkpoint, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/internal'}
  x-internal: true
figuresReplay:
  name: figures.replay
  title: Rebuild
  summary: Bookings to be counted again.
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/figures.replay.json}
  bindings: {amqp: {messageType: figures.replay, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/internal'}
  x-internal: true
bookingReplayed:
  name: booking.replayed
  title: Bookings replayed
  summary: The decided bookings of a part, to be counted again.
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/booking.replayed.json}
  bindings: {amqp: {messageType: booking.replayed, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/internal'}
  x-internal: true
candyReplayed:
  name: candy.replayed
  title: Candies replayed
  summary: The candies of a part that is counted again.
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/candy.replayed.json}
  bindings: {amqp: {messageType: candy.replayed, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/internal'}
  x-internal: true
deadLetter:
  name: dead.letter
  title: Dead letter
  summary: 'A message that could not be processed: its bytes and headers, and why, where and when.'
  contentType: application/json
  headers: {$ref: schemas/dead-letter.headers.json}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/dead_letter'}
deadLetterGroupOpened:
  name: dead-letter.group.opened
  title: Dead letters of a new kind
  summary: The first unresolved dead letter of its kind has arrived.
  contentType: application/json
  correlationId: {$ref: 'common.yaml#/correlationId'}
  headers: {$ref: schemas/headers.json}
  payload: {$ref: schemas/dead-letter.group.opened.json}
  bindings: {amqp: {messageType: dead-letter.group.opened, bindingVersion: 0.3.0}}
  x-amqp-properties: {$ref: 'schemas/properties.json#/$defs/event'}
