# The list of services, with facts about their code. These are not settings. After a change run ./dev generate.
# Add a new service at the end: the order gives each its local HTTP port, from 8081.
#   optional   true if it is off by default; the chart installs it only if the value NAME.enabled is true
#   queues     the queues whose backlog shrinks with more replicas; not those with one consumer at a time
#   servers    the servers whose address it gets; no other service may connect to them
#   connections
#              how many connections a replica holds to each server. Keep the map on one line: a test compares it with
#              running replicas. docs/operating/production.md has the totals
#   publishes  its routing keys on the exchange `bookings`
#   exchanges  the other exchanges to which it publishes. amq.default carries replies, quarantined messages, and dead
#              letters to and from their store; retry.* carries failed messages
#   checks     the topic exchanges that its messages reach only through a binding; it may check that they exist
booking-intake:
  queues: [booking-intake.requests, booking-intake.priced, booking-intake.records, booking-intake.groups,
           booking-intake.holds, booking-intake.mails, booking-intake.lists]
  servers: [postgresql]
  connections: {rabbitmq: 24, postgresql: 7}
  publishes: [booking.accepted, booking.recorded, booking.replayed, customer.forgotten, figures.replay, figures.settled,
              loyalty.awarded, mail.requested, quote.fared, tariff.comparison, tariff.offers, tariff.steps,
              # The events of other services, after a listener has refused them.
              booking.priced, candy.accounted, dead-letter.group.opened]
  exchanges: [amq.default, booking_notifications, customer_events, dead-letters, event_bundles, retry.*]
  checks: [booking_outcomes]
pricing:
  queues: [pricing.accepted]
  servers: []
  connections: {rabbitmq: 7}
  publishes: [booking.priced]
  exchanges: [amq.default, dead-letters, event_bundles, retry.*]
candy-accounting:
  queues: [candy-accounting.confirmed]
  servers: []
  connections: {rabbitmq: 7}
  publishes: [candy.accounted, candy.replayed, figures.checkpoint]
  exchanges: [amq.default, dead-letters, event_bundles, retry.*]
stats:
  queues: [stats.settled]
  servers: [redis]
  connections: {rabbitmq: 11}
  publishes: [booking.resend, dead-letter.list, figures.replay, query.ask, query.booking, query.changes, query.comments,
              query.find, query.flight, query.flights, query.health.assistant, query.health.booking-intake,
              query.health.candy-accounting, query.health.dead-letter, query.health.notifier, query.health.pricing,
              query.health.stats, query.history, query.loads, query.opinions, query.passengers, query.prices,
              query.revenue, query.sales, query.settled, query.trip]
  exchanges: [amq.default, dead-letters, retry.*]
notifier:
  queues: [notifier.settled, notifier.changed, notifier.resends, notifier.welcomes]
  servers: [smtp]
  connections: {rabbitmq: 11}
  publishes: [mail.reported, query.booking]
  exchanges: [amq.default, dead-letters, retry.*]
dead-letter:
  queues: [dead-letters]
  servers: []
  connections: {rabbitmq: 10}
  publishes: [dead-letter.discard, dead-letter.edit, dead-letter.export, dead-letter.group.opened, dead-letter.list,
              dead-letter.pause, dead-letter.replay, dead-letter.replays, dead-letter.resume, dead-letter.show,
              dead-letter.summary, dead-letter.undo]
  exchanges: [amq.default, dead-letters, retry.*]
assistant:
  optional: true
  queues: [assistant.questions]
  servers: []
  connections: {rabbitmq: 7}
  publishes: [query.advice, query.booking, query.customer, query.destination, query.destinations, query.flight,
              query.find, query.flights, query.forecast, query.quote, query.report]
  exchanges: [amq.default, dead-letters, retry.*]
