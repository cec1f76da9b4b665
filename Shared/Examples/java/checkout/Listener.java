import com.google.gson.JsonParseException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A durable listener: keeps the current state of each of the publisher's bookings in the table `orders`. */
class Listener {
    /** The events that this program knows, each with its status. */
    private static final Map<String, String> STATUSES = Map.of("booking.confirmed", "confirmed",
            "booking.changed", "confirmed", "booking.rejected", "rejected", "booking.cancelled", "cancelled");
    /** `request` is used only by bulk.py. `booking` is the latest event, and `change` is that event's number. */
    private static final String TABLE = "CREATE TABLE IF NOT EXISTS orders (request_id text PRIMARY KEY,"
            + " request text NOT NULL, state text NOT NULL DEFAULT 'new', total_price bigint, booking text,"
            + " change bigint NOT NULL DEFAULT 0)";
    /** Events arrive in any order. A cancellation is final; otherwise the highest `change` is the latest. */
    private static final String STORE = "INSERT INTO orders VALUES (?, '', ?, ?, ?, ?) ON CONFLICT (request_id) DO UPDATE"
            + " SET state = excluded.state, total_price = excluded.total_price, booking = excluded.booking,"
            + " change = excluded.change"
            + " WHERE orders.state <> 'cancelled' AND (excluded.state = 'cancelled' OR orders.change <= excluded.change)";

    /** Stores each event before acknowledging it, so a crash loses nothing. Ends only with an exception. */
    static int listen(Shop shop, Database database) throws Exception {
        database.run(TABLE);
        CompletableFuture<Exception> failure = new CompletableFuture<>();
        shop.channel.basicQos(100);
        shop.channel.basicConsume(shop.name + ".outcomes", false, (tag, delivery) -> {
            try {
                String line = store(new String(delivery.getBody(), StandardCharsets.UTF_8), database);
                shop.channel.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
                System.out.println(line);
            } catch (SQLException error) {
                failure.complete(error);
            }
        }, tag -> failure.complete(new Exception("the broker has cancelled the consumer")),
                (tag, shutdown) -> failure.complete(shutdown));
        throw failure.get();
    }

    /** Returns a log line. Storing a duplicate has no effect, and an unknown message does not stop the listener. */
    private static String store(String body, Database database) throws SQLException {
        Messages.Booking booking;
        try {
            booking = Shop.JSON.fromJson(body, Messages.Booking.class);
        } catch (JsonParseException unreadable) {
            booking = null;
        }
        if (booking == null || booking.requestId == null || booking.event == null || booking.status == null
                || !booking.status.equals(STATUSES.get(booking.event))) {
            return "skipped an unknown message";
        }
        database.run(STORE, booking.requestId, booking.status, booking.totalPrice, body, booking.change);
        return booking.event.replace("booking.", "") + " " + booking.requestId
                + (booking.reason == null ? "" : " " + booking.reason);
    }
}
