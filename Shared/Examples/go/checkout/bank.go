package main

import "database/sql"

// bank is a stand-in for a payment provider, which only records payments in a table. A real provider must offer the
// same operations: an idempotent charge, an idempotent refund, and a lookup by key.
type bank struct{ database *sql.DB }

func openBank(database *sql.DB) bank {
	must(database.Exec(`CREATE TABLE IF NOT EXISTS payments (
		key text PRIMARY KEY, charged bigint NOT NULL, refunded bigint NOT NULL DEFAULT 0)`))
	return bank{database}
}

// charge charges at most once for each key. It accepts every payment token except "declined".
func (b bank) charge(key, token string, amount int64) bool {
	if token != "declined" {
		must(b.database.Exec("INSERT INTO payments VALUES ($1, $2) ON CONFLICT DO NOTHING", key, amount))
	}
	return b.hasCharged(key)
}

func (b bank) hasCharged(key string) (found bool) {
	check(b.database.QueryRow("SELECT EXISTS (SELECT FROM payments WHERE key = $1)", key).Scan(&found))
	return found
}

// refund refunds at most once for each key.
func (b bank) refund(key string, amount int64) {
	must(b.database.Exec("UPDATE payments SET refunded = $2 WHERE key = $1 AND refunded = 0", key, amount))
}
