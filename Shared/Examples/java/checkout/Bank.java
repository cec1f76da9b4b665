import java.sql.SQLException;

/**
 * A stand-in for a payment provider, which only records payments in a table. A real provider must offer the same
 * operations: an idempotent charge, an idempotent refund, and a lookup by key.
 */
class Bank {
    private final Database database;

    Bank(Database database) throws SQLException {
        this.database = database;
        database.run("CREATE TABLE IF NOT EXISTS payments ("
                + "key text PRIMARY KEY, charged bigint NOT NULL, refunded bigint NOT NULL DEFAULT 0)");
    }

    /** Charges at most once for each key. Accepts every payment token except "declined". */
    boolean charge(String key, String token, long amount) throws SQLException {
        if (!token.equals("declined")) {
            database.run("INSERT INTO payments VALUES (?, ?) ON CONFLICT DO NOTHING", key, amount);
        }
        return hasCharged(key);
    }

    boolean hasCharged(String key) throws SQLException {
        return !database.run("SELECT 1 FROM payments WHERE key = ?", key).isEmpty();
    }

    /** Refunds at most once for each key. */
    void refund(String key, long amount) throws SQLException {
        database.run("UPDATE payments SET refunded = ? WHERE key = ? AND refunded = 0", amount, key);
    }
}
