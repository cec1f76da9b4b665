// What a shop needs: orders from an outbox table, a listener that misses nothing, a family, and the nightly check.
//
//	go get github.com/rabbitmq/amqp091-go github.com/lib/pq     # in this file's module
//	go run ./shop publish | listen | family | check
//
// or with Debian's packages golang-go, golang-github-rabbitmq-amqp091-go-dev and golang-github-lib-pq-dev:
//
//	GO111MODULE=off GOPATH=/usr/share/gocode go run shop/main.go publish
//
// Environment: AMQP_URL with the login of a publisher's user (helm/publishers makes it), SHOP_DATABASE with the PostgreSQL URL of
// your own orders (PGSSLMODE=disable if it has no TLS), and IDLE, after how many seconds without an outcome `listen` ends (never).
// Exit status: 0 done, 1 rejected, or the check has found a difference.
package main

import (
	"context"
	"crypto/rand"
	"database/sql"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"time"

	_ "github.com/lib/pq"
	amqp "github.com/rabbitmq/amqp091-go"
)

type booking struct {
	RequestID  string `json:"request_id"`
	Status     string `json:"status"`
	Reason     string `json:"reason"`
	TotalPrice int64  `json:"total_price"`
	Change     int64  `json:"change"`
}

type event struct {
	booking
	Event string `json:"event"`
	OK    *bool  `json:"ok"` // false in a refusal
	Code  string `json:"code"`
}

// statuses has the events that this program knows, each with its status.
var statuses = map[string]string{
	"booking.confirmed": "confirmed", "booking.changed": "confirmed",
	"booking.rejected": "rejected", "booking.cancelled": "cancelled",
}

type answer struct {
	Bookings       []booking
	Next           string
	Code, Detail   string
	TotalCollected int64 `json:"total_collected"`
}

type shop struct {
	name     string // the publisher, as the broker verifies it by `user_id`
	channel  *amqp.Channel
	confirms chan amqp.Confirmation
	returned chan amqp.Return
	replies  <-chan amqp.Delivery
	reply    string
}

func open(url string) *shop {
	address, err := amqp.ParseURI(url)
	check(err)
	connection, err := amqp.Dial(url)
	check(err)
	channel, err := connection.Channel()
	check(err)
	check(channel.Confirm(false))
	queue, err := channel.QueueDeclare("", false, false, true, false, nil) // exclusive
	check(err)
	replies, err := channel.Consume(queue.Name, "", true, true, false, false, nil)
	check(err)
	// Not PublishWithDeferredConfirm: in amqp091-go 1.5 it misses a confirm that comes very soon.
	confirms := channel.NotifyPublish(make(chan amqp.Confirmation, 1))
	return &shop{address.Username, channel, confirms, channel.NotifyReturn(make(chan amqp.Return, 1)), replies, queue.Name}
}

// publish returns when the broker has the message. After an error, connect and publish it again: that is harmless.
func (s *shop) publish(key, id, replyTo string, body []byte) error {
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	err := s.channel.PublishWithContext(ctx, "bookings", key, true, false, amqp.Publishing{
		ContentType: "application/json", DeliveryMode: amqp.Persistent, MessageId: id, CorrelationId: id,
		ReplyTo: replyTo, UserId: s.name, Body: body,
	})
	if err != nil {
		return err
	}
	select {
	case confirm := <-s.confirms:
		if !confirm.Ack {
			return fmt.Errorf("the broker could not take the message")
		}
	case <-ctx.Done():
		return fmt.Errorf("the broker has not confirmed the message")
	}
	select {
	case back := <-s.returned: // it comes before the confirm
		return fmt.Errorf("no queue takes the message: %s", back.ReplyText)
	default:
		return nil
	}
}

// ask sends the question again while no answer comes, because answers are best effort.
func (s *shop) ask(key string, question any) answer {
	body, err := json.Marshal(question)
	check(err)
	id := newID()
	for try := 0; try < 10; try++ {
		check(s.publish(key, id, s.reply, body))
		late := time.After(5 * time.Second)
		for waiting := true; waiting; {
			select {
			case reply, open := <-s.replies:
				if !open {
					log.Fatal("the connection is lost")
				}
				var found answer
				check(json.Unmarshal(reply.Body, &found))
				if reply.CorrelationId == id && (key != "booking.group" || !isPending(found)) {
					return found
				}
			case <-late:
				waiting = false
			}
		}
	}
	log.Fatal("no answer to ", key)
	return answer{}
}

func isPending(found answer) bool {
	for _, booking := range found.Bookings {
		if booking.Status == "pending" {
			return true
		}
	}
	return false
}

// publishOrders publishes the new orders. If it ends in between, some are published again, and booked once.
func publishOrders(s *shop, database *sql.DB) int {
	count := 0
	for {
		transaction, err := database.Begin()
		check(err)
		rows, err := transaction.Query(
			"SELECT request_id, request FROM orders WHERE state = 'new' LIMIT 100 FOR UPDATE SKIP LOCKED")
		check(err)
		orders := map[string]string{}
		for rows.Next() {
			var id, request string
			check(rows.Scan(&id, &request))
			orders[id] = request
		}
		check(rows.Err())
		for id, request := range orders {
			// A refusal is only a reply, not an event, so replies go to the durable queue that `listen` reads.
			check(s.publish("booking.request", id, s.name+".outcomes", []byte(request)))
			_, err := transaction.Exec("UPDATE orders SET state = 'sent' WHERE request_id = $1 AND state = 'new'", id)
			check(err)
		}
		check(transaction.Commit())
		count += len(orders)
		if len(orders) == 0 {
			fmt.Println("published:", count)
			return 0
		}
	}
}

// store stores an event or a refusal, and returns a log line. Other messages are skipped, so the listener continues.
func store(body []byte, correlationID string, database *sql.DB) string {
	var e event
	isReadable := json.Unmarshal(body, &e) == nil
	if isReadable && e.OK != nil && !*e.OK {
		_, err := database.Exec(`UPDATE orders SET state = 'refused', booking = $1
			WHERE request_id = $2 AND state IN ('new', 'sent')`, string(body), correlationID)
		check(err)
		return fmt.Sprint("refused ", correlationID, " ", e.Code)
	}
	if !isReadable || e.RequestID == "" || e.Status == "" || statuses[e.Event] != e.Status {
		return "skipped an unknown message"
	}
	// Events come in any order. A cancellation is final; otherwise the highest `change` is the latest.
	// A booking that another program has made with this login gets a new row.
	_, err := database.Exec(`INSERT INTO orders (request_id, request, state, total_price, booking, change)
		VALUES ($5, '', $1, nullif($2::bigint, 0), $3, $4)
		ON CONFLICT (request_id) DO UPDATE SET state = $1, total_price = excluded.total_price, booking = $3, change = $4
		WHERE orders.state <> 'cancelled' AND ($1 = 'cancelled' OR orders.change <= $4)`,
		e.Status, e.TotalPrice, string(body), e.Change, e.RequestID)
	check(err)
	return fmt.Sprint(strings.TrimPrefix(e.Event, "booking."), " ", e.RequestID, " ", e.Reason)
}

// listen stores each outcome before it acknowledges it. One that comes twice changes nothing the second time.
func listen(s *shop, database *sql.DB) int {
	idle := 365 * 24 * time.Hour
	if seconds, err := strconv.ParseFloat(os.Getenv("IDLE"), 64); err == nil {
		idle = time.Duration(seconds * float64(time.Second))
	}
	check(s.channel.Qos(100, 0, false))
	outcomes, err := s.channel.Consume(s.name+".outcomes", "", false, false, false, false, nil)
	check(err)
	for {
		select {
		case delivery, open := <-outcomes:
			if !open {
				log.Fatal("the connection is lost")
			}
			line := store(delivery.Body, delivery.CorrelationId, database)
			check(delivery.Ack(false))
			fmt.Println(line)
		case <-time.After(idle):
			return 0
		}
	}
}

// family books three together, or none.
func family(s *shop, _ *sql.DB) int {
	group := or(os.Getenv("GROUP_ID"), newID())
	var requests []map[string]any
	for number, passenger := range []struct {
		name string
		age  int
	}{{"Ana Gómez", 34}, {"Luis Gómez", 9}, {"Eva Gómez", 7}} {
		requests = append(requests, map[string]any{
			"request_id": fmt.Sprintf("%s.%d", group, number+1), "passenger_name": passenger.name,
			"passenger_age": passenger.age, "email": "ana@example.com",
			"destination": or(os.Getenv("DESTINATION"), "Cartagena"),
		})
	}
	found := s.ask("booking.group", map[string]any{"group_id": group, "requests": requests})
	status := 0
	for _, booking := range found.Bookings {
		fmt.Println(booking.Status, booking.RequestID, booking.Reason)
		if booking.Status != "confirmed" {
			status = 1
		}
	}
	if found.Code != "" {
		fmt.Println("refused:", found.Code, found.Detail)
		return 1
	}
	return status
}

// version is the text that compare uses. A cancellation is final, so only the changes of a confirmed booking matter.
func version(status string, change int64) string {
	if status == "confirmed" && change > 0 {
		return fmt.Sprintf("%s (change %d)", status, change)
	}
	return status
}

// compare compares the orders with the bookings in both directions, and the sum of the bookings with the report.
func compare(s *shop, database *sql.DB) int {
	known, total, differences := map[string]string{}, int64(0), 0
	for after, isFirst := "", true; isFirst || after != ""; isFirst = false {
		page := s.ask("query.bookings."+s.name, map[string]string{"after": after})
		for _, booking := range page.Bookings {
			known[booking.RequestID] = version(booking.Status, booking.Change)
			if booking.Status == "confirmed" {
				total += booking.TotalPrice
			}
		}
		after = page.Next
	}
	orders := map[string]string{}
	for id := range known {
		orders[id] = "missing"
	}
	rows, err := database.Query("SELECT request_id, state, change FROM orders")
	check(err)
	for rows.Next() {
		var id, state string
		var change int64
		check(rows.Scan(&id, &state, &change))
		orders[id] = version(state, change)
	}
	check(rows.Err())
	for id, here := range orders {
		there := or(known[id], "unknown")
		isUnbooked := (here == "new" || here == "refused") && there == "unknown"
		if here != there && !isUnbooked {
			differences++
			fmt.Printf("differs: %s is %s here, %s there\n", id, here, there)
		}
	}
	if collected := s.ask("query.report."+s.name, struct{}{}).TotalCollected; collected != total {
		differences++
		fmt.Printf("differs: the bookings make %d, the report says %d\n", total, collected)
	}
	fmt.Printf("checked: %d bookings, %d differences\n", len(known), differences)
	if differences > 0 {
		return 1
	}
	return 0
}

func main() {
	log.SetFlags(0)
	commands := map[string]func(*shop, *sql.DB) int{
		"publish": publishOrders, "listen": listen, "family": family, "check": compare,
	}
	if len(os.Args) != 2 || commands[os.Args[1]] == nil {
		log.Println("shop publish | listen | family | check")
		os.Exit(64)
	}
	database, err := sql.Open("postgres", os.Getenv("SHOP_DATABASE"))
	check(err)
	// `booking` is the refusal or the latest event, which has the whole booking; `change` is that event's number.
	_, err = database.Exec(`ALTER TABLE orders ADD COLUMN IF NOT EXISTS booking text,
		ADD COLUMN IF NOT EXISTS change bigint NOT NULL DEFAULT 0`)
	check(err)
	os.Exit(commands[os.Args[1]](open(or(os.Getenv("AMQP_URL"), "amqp://guest:guest@127.0.0.1:5672/")), database))
}

func newID() string {
	id := make([]byte, 16)
	rand.Read(id)
	return fmt.Sprintf("%x", id)
}

func or(text, other string) string {
	if text == "" {
		return other
	}
	return text
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
