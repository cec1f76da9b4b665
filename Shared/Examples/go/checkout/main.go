// The shop's checkout: search, hold the seats, take the payment, and book. It can be killed at any point.
// docs/integrating/checkout.md describes how to run it.
//
// Environment: AMQP_URL with the login of a publisher, SHOP_DATABASE (a PostgreSQL URL, with ?sslmode=disable if the
// server has no TLS), and HOLD_SECONDS (900).
// Exit status: 0 done, 1 not booked, 2 unfinished: run `recover`.
package main

import (
	"database/sql"
	"fmt"
	"io"
	"os"
	"strconv"

	_ "github.com/lib/pq"
)

func main() {
	arguments := os.Args[1:]
	is := func(command string, count int) bool { return len(arguments) == 1+count && arguments[0] == command }
	database := must(sql.Open("postgres", os.Getenv("SHOP_DATABASE")))
	switch {
	case is("search", 4):
		os.Exit(search(connect(), arguments[1], arguments[2], arguments[3], must(strconv.Atoi(arguments[4]))))
	case is("buy", 1):
		os.Exit(openCheckout(connect(), database).buy(arguments[1], string(must(io.ReadAll(os.Stdin)))))
	case is("recover", 0):
		os.Exit(openCheckout(connect(), database).recover())
	case is("listen", 0):
		listen(connect(), database)
	}
	fmt.Fprintln(os.Stderr, "usage: checkout search ORIGIN DESTINATION DATE SEATS | buy ORDER <cart.json | recover | listen")
	os.Exit(64)
}

// giveUp ends the program, and leaves the order to `recover`. Never refund after a timeout or a lost connection: the
// message can still take effect.
func giveUp(why ...any) {
	fmt.Fprint(os.Stderr, "unfinished: ", fmt.Sprintln(why...))
	os.Exit(2)
}

func check(err error) {
	if err != nil {
		giveUp(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func setting(name, otherwise string) string {
	if value := os.Getenv(name); value != "" {
		return value
	}
	return otherwise
}
