package main

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"strconv"
	"time"
)

// search prints the flights that are on sale and have enough free seats.
func search(shop *shop, origin, destination, date string, seats int) int {
	query := map[string]any{"origin": origin, "destination": destination, "from": date, "to": date, "seats": seats}
	currency := shop.currency()
	for {
		page := shop.ask("query.flights", query)
		if page.Code != "" {
			fmt.Println("refused:", page.Code, page.Detail)
			return 1
		}
		for _, f := range page.Flights {
			departure := f.DepartsAt
			if f.OriginTimeZone != "" {
				zone := must(time.LoadLocation(f.OriginTimeZone))
				departure = must(time.Parse(time.RFC3339, departure)).In(zone).Format("2006-01-02T15:04-07:00")
			}
			fmt.Println(f.FlightID, departure, money(f.TotalPrice, currency), f.SeatsFree, "free")
		}
		if page.Next == "" {
			return 0
		}
		query["after"] = page.Next
	}
}

// checkout stores the orders, and runs their steps.
type checkout struct {
	shop     *shop
	bank     bank
	database *sql.DB
}

func openCheckout(shop *shop, database *sql.DB) checkout {
	must(database.Exec(`CREATE TABLE IF NOT EXISTS checkouts (
		id text PRIMARY KEY, cart jsonb NOT NULL, state text NOT NULL DEFAULT 'new', sale jsonb NOT NULL)`))
	return checkout{shop, openBank(database), database}
}

// buy stores and runs a new order, or continues the order with this id.
func (c checkout) buy(order, cartJSON string) int {
	key := c.shop.name + "." + order // request ids must be unique across all publishers
	var contents cart
	check(json.Unmarshal([]byte(cartJSON), &contents))
	s := newSale(key, contents, must(strconv.Atoi(setting("HOLD_SECONDS", "900"))))
	must(c.database.Exec("INSERT INTO checkouts (id, cart, sale) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING",
		key, cartJSON, string(must(json.Marshal(s)))))
	var isSame bool
	check(c.database.QueryRow("SELECT cart = $2 FROM checkouts WHERE id = $1", key, cartJSON).Scan(&isSame))
	if !isSame {
		fmt.Printf("refused %s: this order already has a different cart\n", key)
		return 1
	}
	return c.finish(key)
}

func (c checkout) recover() int {
	rows := must(c.database.Query("SELECT id FROM checkouts WHERE state NOT IN ('booked', 'failed')"))
	for rows.Next() {
		var key string
		check(rows.Scan(&key))
		c.finish(key)
	}
	check(rows.Err())
	return 0
}

// finish runs the remaining steps, under a lock that PostgreSQL releases if this process dies.
func (c checkout) finish(key string) int {
	ctx := context.Background()
	session := must(c.database.Conn(ctx)) // the lock belongs to one connection of the pool
	defer session.Close()
	var isLocked bool
	check(session.QueryRowContext(ctx, "SELECT pg_try_advisory_lock(hashtextextended($1, 0))", key).Scan(&isLocked))
	if !isLocked {
		fmt.Printf("unfinished %s: another process is working on this order\n", key)
		return 2
	}
	var state, stored string
	var s sale
	check(session.QueryRowContext(ctx, "SELECT state, sale FROM checkouts WHERE id = $1", key).Scan(&state, &stored))
	check(json.Unmarshal([]byte(stored), &s))
	for steps[state] != nil {
		state = steps[state](&s, c.shop, c.bank)
		must(session.ExecContext(ctx, "UPDATE checkouts SET state = $2, sale = $3 WHERE id = $1",
			key, state, string(must(json.Marshal(s)))))
	}
	must(session.ExecContext(ctx, "SELECT pg_advisory_unlock_all()"))
	reason, currency := "", c.shop.currency()
	if s.Reason != "" {
		reason = " (" + s.Reason + ")"
	}
	fmt.Printf("%s %s%s: charged %s, refunded %s\n", state, key, reason, money(s.Charged, currency), money(s.Refund, currency))
	if state != "booked" {
		return 1
	}
	return 0
}

func money(amount int64, currency string) string {
	return fmt.Sprintf("%d.%02d %s", amount/100, amount%100, currency)
}
