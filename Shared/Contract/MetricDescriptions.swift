/// The descriptions of the metrics. Operators rely on the metrics, so they are part of the contract.
package enum MetricDescriptions {
    /// The text of each metric's `# HELP` line, keyed by the metric's label. The texts are kept here because
    /// swift-metrics has no API for descriptions.
    package static let all = [
        "messaging.client.consumed.messages": "Messages handled and acknowledged.",
        "messaging.client.operation.duration": "Time from publishing a batch of messages to the last confirm.",
        "messaging.client.sent.messages": "Messages published and confirmed by the broker.",
        "messaging.process.duration": "Time from starting to process a batch of messages to its acknowledgement.",

        "caramelo.background_failures": "Consecutive failures of a background job.",
        "caramelo.broker_blocked": "Whether the broker blocks this connection because of an alarm.",
        "caramelo.warning": "Whether the replica has a warning about this part.",
        "caramelo.dead_lettered.messages": "Messages that this service dead-lettered.",
        "caramelo.dropped.replies": "Replies that could not be sent.",
        "caramelo.in_flight": "Messages being processed.",
        "caramelo.oldest_message_age_seconds":
            "Age of the oldest message that is waiting or being processed, by its publisher's clock if possible; 0 if there is "
            + "none, missing while the queue is not consumed.",
        "caramelo.publisher.messages": "Commands and queries received, by the sender's verified login.",
        "caramelo.publisher.refusals": "Commands and queries refused, by the sender's verified login.",
        "caramelo.publisher.rejections": "Bookings rejected, by the verified login that requested them.",
        "caramelo.publishes.refused": "Messages that the broker refused, usually because a listener's queue is full.",
        "caramelo.put_off.messages":
            "Failures, after the usual retries, of messages that are retried for days, such as mails to full mailboxes.",
        "caramelo.quarantine.ended_processes": "Process crashes caused by a quarantined message.",
        "caramelo.quarantined.messages": "Messages quarantined because they may have crashed their consumer.",
        "caramelo.read_ahead_queries":
            "Queries that wait in this replica, and no longer count in their queue's length.",
        "caramelo.ready": "Whether this replica is ready, as /readyz reports it.",
        "caramelo.reconnects": "Reconnections to the broker.",
        "caramelo.retried.messages": "Messages that failed and are retried, by number of failures.",
        "caramelo.slowness.grade":
            "The grade that lowers this replica's consumer priority: 0 to 4 by its delay, and 5 while all its mails fail.",
        "caramelo.stalled": "Whether the messages of a queue make no progress or fail repeatedly in this replica.",
        "caramelo.version": "1 for the running version.",
        "caramelo.waiting_messages":
            "Messages that the broker has ready in the queue, as of the last check (every 5 s); missing while the queue is not "
            + "consumed.",

        "db.client.connection.pending_requests": "Tasks that wait for a connection from the pool.",
        "db.client.connection.wait_time": "Time that a task waited for a connection from the pool.",
        "db.client.operation.duration": "Time of one round trip to PostgreSQL or Redis.",
        "caramelo.database.connections": "Connections in the pool, by state (used or idle).",

        "caramelo.all_dead_letters": "Dead letters received, for all queues and reasons.",
        "caramelo.all_refunds.cents": "Prices of the cancelled bookings to all destinations, in the minor unit.",
        "caramelo.all_takings.cents": "Prices of the confirmed bookings to all destinations, in the minor unit.",
        "caramelo.booking.duration": "Time from the storing of a request to its confirmation.",
        "caramelo.cancelled.bookings": "Confirmed bookings that were cancelled.",
        "caramelo.candies": "Candies accounted.",
        "caramelo.candies.cost.cents": "What the accounted candies cost, in the currency's minor unit.",
        "caramelo.confirmed.bookings": "Bookings confirmed.",
        "caramelo.database.replaced.seconds":
            "Unix time at which another copy of the database was last found in use, as after a restore or a failover.",
        "caramelo.database.went_back.seconds": "Unix time at which the database was last found to have lost data.",
        "caramelo.inbox.commands": "Commands that are stored and not yet executed.",
        "caramelo.inbox.full": "1 while the inbox is at its size limit, and further commands wait in the broker.",
        "caramelo.inbox.oldest.seconds": "The age of the oldest stored command.",
        "caramelo.inbox.ready.subjects": "Bookings, groups, flights and destinations with a command that is due.",
        "caramelo.offers.outdated": "Flights and destinations that wait for pricing to compute their prices.",
        "caramelo.offers.outdated.seconds": "The longest time for which a flight or destination has waited for prices.",
        "caramelo.refunds.cents": "Prices of the cancelled bookings, in the currency's minor unit.",
        "caramelo.rejected.bookings": "Requests rejected.",
        "caramelo.takings.cents": "Prices of the confirmed bookings, in the currency's minor unit.",

        "caramelo.waiting.mails": "Messages in the queues of mails, as counted by a replica without a mail server.",
        "caramelo.delayed.mails": "Mails deferred because their address has reached the hourly limit.",
        "caramelo.throttled.mails": "Delivery attempts that the mail server refused because of a rate limit.",

        "caramelo.expected.bookings":
            "Bookings that are expected today, and the bounds of the 80 % prediction interval.",
        "caramelo.missing_parts": "Parts of the report that are being replayed, because they differ from the bookings.",
        "caramelo.unknown_holds": "Requests with a hold_id that their publisher has not used for a hold.",
        "caramelo.price_mismatches": "Prices from pricing that differed from a firm or held total.",
        "caramelo.stuck_bookings": "Bookings that stay pending although no queued message will settle them.",

        "caramelo.dead_letters": "Dead letters stored.",
        "caramelo.dead_letters.oldest_unresolved_seconds": "Age of the oldest dead letter that is open.",
        "caramelo.dead_letters.replays": "Replayed dead letters that took effect, and that failed again.",
        "caramelo.dead_letters.unresolved": "Dead letters that are open.",

        "caramelo.question.duration": "Time from starting to process a question to its answer.",
        "caramelo.questions": "Questions answered by the rules or by a model, and questions that were not understood.",

        "caramelo.exported.spans": "Spans that the collector has accepted.",
        "caramelo.dropped.spans": "Spans dropped: the collector was too slow (full), or refused them.",
    ]
}
