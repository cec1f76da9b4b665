// Books one seat on a flight, and prints the outcome. docs/integrating/first-booking.md describes how to run it.
//
//	go run ./first-booking FLIGHT DESTINATION
//
// AMQP_URL names the broker. The exit status is 0 if the booking is confirmed.
package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) != 3 {
		log.Fatal("usage: first-booking FLIGHT DESTINATION")
	}
	order := newID()
	request := map[string]any{
		"request_id": order + ".1", "passenger_name": "Ana Gómez", "passenger_age": 34, "email": "ana@example.com",
		"flight_id": os.Args[1], "destination": os.Args[2],
	}
	body, err := json.Marshal(map[string]any{"group_id": order, "requests": []any{request}})
	check(err)

	url := os.Getenv("AMQP_URL")
	if url == "" {
		url = "amqp://guest:guest@127.0.0.1:5672/"
	}
	address, err := amqp.ParseURI(url)
	check(err)
	connection, err := amqp.Dial(url)
	check(err)
	defer connection.Close()
	channel, err := connection.Channel()
	check(err)
	check(channel.Confirm(false))
	confirms := channel.NotifyPublish(make(chan amqp.Confirmation, 1))
	returned := channel.NotifyReturn(make(chan amqp.Return, 1))
	closed := channel.NotifyClose(make(chan *amqp.Error, 1))
	queue, err := channel.QueueDeclare("", false, false, true, false, nil) // exclusive
	check(err)
	replies, err := channel.Consume(queue.Name, "", true, true, false, false, nil)
	check(err)

	const mandatory, immediate = true, false
	message := amqp.Publishing{
		ContentType:  "application/json",
		DeliveryMode: amqp.Persistent,
		MessageId:    newID(), // new for each command, but unchanged if the command is sent again
		ReplyTo:      queue.Name,
		Body:         body,
	}
	key := "booking.group." + address.Username // makes this login the owner of the booking
	check(channel.PublishWithContext(context.Background(), "bookings", key, mandatory, immediate, message))
	if confirm, open := <-confirms; open && !confirm.Ack {
		log.Fatal("the broker has refused the message")
	}

	select {
	case reply, open := <-replies:
		if !open {
			log.Fatal("the connection is lost: ", <-closed)
		}
		var answer struct {
			Bookings []struct {
				Status string
				Number int64 `json:"booking_number"`
			}
		}
		check(json.Unmarshal(reply.Body, &answer))
		if len(answer.Bookings) == 0 || answer.Bookings[0].Status != "confirmed" {
			log.Fatalf("not booked: %s", reply.Body)
		}
		fmt.Println("confirmed: booking", answer.Bookings[0].Number)
	case back := <-returned:
		log.Fatal("no queue has accepted the message: ", back.ReplyText)
	case <-time.After(30 * time.Second):
		log.Fatal("no reply within 30 s")
	}
}

func newID() string {
	random := make([]byte, 16)
	_, err := rand.Read(random)
	check(err)
	return fmt.Sprintf("%x", random)
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
