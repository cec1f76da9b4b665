package main

import (
	"fmt"
	"time"
)

type cart struct {
	Flights      []flight
	Passengers   []request
	PaymentToken string `json:"payment_token"`
}

// sale is what the steps of an order have stored so far.
type sale struct {
	Hold         hold      `json:"hold"`
	Requests     []request `json:"requests"`
	PaymentToken string    `json:"payment_token"`
	ExpiresAt    string    `json:"expires_at"`
	Charged      int64     `json:"charged"`
	Refund       int64     `json:"refund"`
	IsSold       bool      `json:"is_sold"`
	Reason       string    `json:"reason"`
}

// Each step is idempotent and returns the next state. After a crash, the step of the stored state runs again.
var steps = map[string]func(*sale, *shop, bank) string{
	"new": (*sale).holdSeats, "held": (*sale).pay, "paid": (*sale).book,
	"refunding": (*sale).refund, "releasing": (*sale).release,
}

// newSale builds the hold and the requests. They are stored, so that every retry has the same ids and contents.
func newSale(key string, c cart, holdSeconds int) sale {
	if c.Flights == nil || c.Passengers == nil || c.PaymentToken == "" {
		giveUp("a cart needs flights, passengers and a payment_token")
	}
	s := sale{Hold: hold{HoldID: key, Seconds: holdSeconds}, PaymentToken: c.PaymentToken}
	for _, f := range c.Flights {
		s.Hold.Flights = append(s.Hold.Flights, seats{f.FlightID, len(c.Passengers)})
		for _, r := range c.Passengers {
			r.RequestID, r.FlightID, r.HoldID = fmt.Sprintf("%s.%d", key, len(s.Requests)+1), f.FlightID, key
			s.Requests = append(s.Requests, r)
		}
	}
	return s
}

func (s *sale) holdSeats(shop *shop, _ bank) string {
	answer := shop.ask("seats.hold", s.Hold)
	if answer.Code != "" {
		s.Reason = answer.Code
		return "failed"
	}
	for _, held := range answer.Flights {
		for index, r := range s.Requests {
			if r.FlightID == held.FlightID {
				s.Requests[index].Destination, s.Requests[index].ExpectedTotal = held.Destination, held.priceFor(r)
			}
		}
	}
	s.ExpiresAt = answer.ExpiresAt
	return "held"
}

func (s *sale) pay(_ *shop, bank bank) string {
	var due int64
	for _, r := range s.Requests {
		due += r.ExpectedTotal
	}
	// Ask the bank first: the customer may have paid before a crash, even if the hold has expired since.
	if !bank.hasCharged(s.Hold.HoldID) {
		// Keep the last fifth of the hold in reserve, because a hold can expire while its requests are queued.
		if time.Until(must(time.Parse(time.RFC3339, s.ExpiresAt))) <= time.Duration(s.Hold.Seconds)*time.Second/5 {
			s.Reason = "hold_expired"
			return "releasing"
		}
		if !bank.charge(s.Hold.HoldID, s.PaymentToken, due) {
			s.Reason = "payment_declined"
			return "releasing"
		}
	}
	s.Charged = due
	return "paid"
}

// book also runs after the hold has expired: the seats may still be free, and expected_total protects the price.
func (s *sale) book(shop *shop, _ bank) string {
	answer := shop.ask("booking.group", map[string]any{"group_id": s.Hold.HoldID, "requests": s.Requests})
	s.Refund, s.Reason = s.Charged, answer.Code
	// If one flight is cancelled while the bookings are pending, the other flights stay booked.
	for index, b := range answer.Bookings { // in the order of the requests
		if b.Status != "rejected" {
			s.IsSold = true
			s.Refund -= s.Requests[index].ExpectedTotal
		} else if b.Reason != "group" {
			s.Reason = b.Reason
		}
	}
	if s.IsSold && s.Refund == 0 {
		return "booked"
	}
	return "refunding"
}

func (s *sale) refund(_ *shop, bank bank) string {
	bank.refund(s.Hold.HoldID, s.Refund)
	if s.IsSold {
		return "booked"
	}
	return "releasing"
}

func (s *sale) release(shop *shop, _ bank) string {
	shop.ask("seats.release", map[string]any{"hold_id": s.Hold.HoldID})
	return "failed"
}
