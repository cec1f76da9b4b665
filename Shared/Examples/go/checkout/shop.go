package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

// shop is the shop's connection to the broker. Only one goroutine may use it.
type shop struct {
	name       string // the publisher's login, with which every routing key ends
	channel    *amqp.Channel
	replyQueue string
	replies    <-chan amqp.Delivery
	confirms   chan amqp.Confirmation
	returned   chan amqp.Return
	closed     chan *amqp.Error
}

func connect() *shop {
	url := setting("AMQP_URL", "amqp://guest:guest@127.0.0.1:5672/")
	s := &shop{name: must(amqp.ParseURI(url)).Username, channel: must(must(amqp.Dial(url)).Channel())}
	check(s.channel.Confirm(false))
	// The library blocks until a notification is received, so these channels need a buffer.
	s.confirms = s.channel.NotifyPublish(make(chan amqp.Confirmation, 1))
	s.returned = s.channel.NotifyReturn(make(chan amqp.Return, 1))
	s.closed = s.channel.NotifyClose(make(chan *amqp.Error, 1))
	s.replyQueue = must(s.channel.QueueDeclare("", false, false, true /* exclusive */, false, nil)).Name
	s.replies = must(s.channel.Consume(s.replyQueue, "", true /* autoAck */, true, false, false, nil))
	return s
}

// ask returns the final reply. A reply can be lost, so the same message is sent again after a timeout.
func (s *shop) ask(key string, message any) reply {
	random := make([]byte, 16)
	must(rand.Read(random))
	id := fmt.Sprintf("%x", random)
	for attempt := 0; attempt < 10; attempt++ {
		s.publish(key, id, must(json.Marshal(message)))
		if answer, ok := s.await(id, time.After(5*time.Second)); ok {
			return answer
		}
	}
	giveUp("no reply to", key)
	return reply{}
}

// publish returns when a queue has accepted the message.
func (s *shop) publish(key, id string, body []byte) {
	// A customer is waiting, so a booking passes any bulk load. Other commands must have no priority, which is the value 0.
	var priority uint8
	if key == "booking.group" {
		priority = 5
	}
	check(s.channel.PublishWithContext(context.Background(), "bookings", key+"."+s.name, true /* mandatory */, false, amqp.Publishing{
		ContentType: "application/json", DeliveryMode: amqp.Persistent, MessageId: id, CorrelationId: id,
		ReplyTo: s.replyQueue, Priority: priority, Body: body,
	}))
	select {
	case confirm, open := <-s.confirms:
		if !open {
			giveUp("the channel is closed:", <-s.closed)
		}
		if !confirm.Ack || len(s.returned) > 0 { // a return arrives before its confirm
			giveUp("no queue has accepted", key)
		}
	case <-time.After(30 * time.Second):
		giveUp("the broker has not confirmed", key)
	}
}

func (s *shop) await(id string, timeout <-chan time.Time) (reply, bool) {
	for {
		select {
		case delivery, open := <-s.replies:
			if !open {
				giveUp("the connection or the reply queue is lost")
			}
			var answer reply
			check(json.Unmarshal(delivery.Body, &answer))
			if delivery.CorrelationId == id && !answer.isPending() {
				return answer, true
			}
		case <-timeout:
			return reply{}, false
		}
	}
}

// currency asks for the installation's currency, which flights and holds do not name.
func (s *shop) currency() string {
	answer := s.ask("query.destinations", map[string]any{"after": ""})
	if answer.Code != "" {
		giveUp("query.destinations:", answer.Code)
	}
	return answer.Currency
}
