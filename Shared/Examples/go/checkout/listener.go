package main

import (
	"database/sql"
	"encoding/json"
	"fmt"
	"strings"
)

// statuses has the events that this program knows, each with its status.
var statuses = map[string]string{
	"booking.confirmed": "confirmed", "booking.changed": "confirmed",
	"booking.rejected": "rejected", "booking.cancelled": "cancelled",
}

// listen keeps the current state of each of the publisher's bookings in the table `orders`. It stores each event
// before acknowledging it, so a crash loses nothing.
func listen(shop *shop, database *sql.DB) {
	// `request` is used only by bulk.py. `booking` is the latest event, and `change` is that event's number.
	must(database.Exec(`CREATE TABLE IF NOT EXISTS orders (request_id text PRIMARY KEY, request text NOT NULL,
		state text NOT NULL DEFAULT 'new', total_price bigint, booking text, change bigint NOT NULL DEFAULT 0)`))
	check(shop.channel.Qos(100, 0, false))
	for delivery := range must(shop.channel.Consume(shop.name+".outcomes", "", false /* autoAck */, false, false, false, nil)) {
		line := store(delivery.Body, database)
		check(delivery.Ack(false))
		fmt.Println(line)
	}
	giveUp("the connection is lost, or the broker has cancelled the consumer")
}

// store returns a log line. Storing a duplicate has no effect, and an unknown message does not stop the listener.
func store(body []byte, database *sql.DB) string {
	var b booking
	if json.Unmarshal(body, &b) != nil || b.RequestID == "" || b.Status == "" || b.Status != statuses[b.Event] {
		return "skipped an unknown message"
	}
	// Events arrive in any order. A cancellation is final; otherwise the highest `change` is the latest.
	must(database.Exec(`INSERT INTO orders VALUES ($1, '', $2, $3, $4, $5) ON CONFLICT (request_id) DO UPDATE
		SET state = $2, total_price = $3, booking = $4, change = $5
		WHERE orders.state <> 'cancelled' AND ($2 = 'cancelled' OR orders.change <= $5)`,
		b.RequestID, b.Status, b.TotalPrice, string(body), b.Change))
	return strings.TrimPrefix(b.Event, "booking.") + " " + b.RequestID + " " + b.Reason
}
