import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The shop's checkout: search, hold the seats, take the payment, and book. It can be killed at any point.
 * docs/integrating/checkout.md describes how to run it.
 *
 * Environment: AMQP_URL with the login of a publisher, SHOP_DATABASE (a PostgreSQL URL), and HOLD_SECONDS (900).
 * Exit status: 0 done, 1 not booked, 2 unfinished: run `recover`.
 */
public class Checkout {
    private static final String USAGE =
            "usage: Checkout search ORIGIN DESTINATION DATE SEATS | buy ORDER <cart.json | recover | listen";

    private final Shop shop;
    private final Database database = new Database();
    private final Bank bank = new Bank(new Database());

    private Checkout(Shop shop) throws Exception {
        this.shop = shop;
        database.run("CREATE TABLE IF NOT EXISTS checkouts ("
                + "id text PRIMARY KEY, cart jsonb NOT NULL, state text NOT NULL DEFAULT 'new', sale jsonb NOT NULL)");
    }

    /** Prints the flights that are on sale and have enough free seats. */
    private static int search(Shop shop, String origin, String destination, String date, int seats) throws Exception {
        Map<String, Object> query = new HashMap<>(
                Map.of("origin", origin, "destination", destination, "from", date, "to", date, "seats", seats));
        String currency = currency(shop);
        while (true) {
            Messages.Reply page = shop.ask("query.flights", query);
            if (page.code != null) {
                System.out.println("refused: " + page.code + " " + page.detail);
                return 1;
            }
            for (Messages.Flight flight : page.flights) {
                Object departure = flight.originTimeZone == null ? flight.departsAt
                        : Instant.parse(flight.departsAt).atZone(ZoneId.of(flight.originTimeZone)).toOffsetDateTime();
                System.out.printf("%s %s %s %d free%n", flight.flightId, departure, money(flight.totalPrice, currency),
                        flight.seatsFree);
            }
            if (page.next == null) {
                return 0;
            }
            query.put("after", page.next);
        }
    }

    /** Stores and runs a new order, or continues the order with this id. */
    private int buy(String order, String cart) throws Exception {
        String key = shop.name + "." + order; // request ids must be unique across all publishers
        int holdSeconds = Integer.parseInt(System.getenv().getOrDefault("HOLD_SECONDS", "900"));
        Sale sale = Sale.of(key, Shop.JSON.fromJson(cart, Sale.Cart.class), holdSeconds);
        database.run("INSERT INTO checkouts (id, cart, sale) VALUES (?, ?::jsonb, ?::jsonb) ON CONFLICT DO NOTHING",
                key, cart, Shop.JSON.toJson(sale));
        if (database.run("SELECT 1 FROM checkouts WHERE id = ? AND cart = ?::jsonb", key, cart).isEmpty()) {
            System.out.println("refused " + key + ": this order already has a different cart");
            return 1;
        }
        return finish(key);
    }

    private int recover() throws Exception {
        for (String key : database.run("SELECT id FROM checkouts WHERE state NOT IN ('booked', 'failed')")) {
            finish(key);
        }
        return 0;
    }

    /** Runs the remaining steps, under a lock that PostgreSQL releases if this process dies. */
    private int finish(String key) throws Exception {
        if (database.run("SELECT 1 WHERE pg_try_advisory_lock(hashtextextended(?, 0))", key).isEmpty()) {
            System.out.println("unfinished " + key + ": another process is working on this order");
            return 2;
        }
        String state = database.run("SELECT state FROM checkouts WHERE id = ?", key).get(0);
        Sale sale = Shop.JSON.fromJson(database.run("SELECT sale FROM checkouts WHERE id = ?", key).get(0), Sale.class);
        while (!List.of("booked", "failed").contains(state)) {
            state = sale.step(state, shop, bank);
            database.run("UPDATE checkouts SET state = ?, sale = ?::jsonb WHERE id = ?", state, Shop.JSON.toJson(sale), key);
        }
        database.run("SELECT pg_advisory_unlock_all()");
        String currency = currency(shop);
        System.out.printf("%s %s%s: charged %s, refunded %s%n", state, key, sale.reason.isEmpty() ? "" : " (" + sale.reason + ")",
                money(sale.charged, currency), money(sale.refund, currency));
        return state.equals("booked") ? 0 : 1;
    }

    /** Flights and holds do not name their currency. */
    private static String currency(Shop shop) throws Exception {
        Messages.Reply reply = shop.ask("query.destinations", Map.of("after", ""));
        if (reply.code != null) {
            throw new IOException("query.destinations: " + reply.code);
        }
        return reply.currency;
    }

    private static String money(long amount, String currency) {
        return String.format("%d.%02d %s", amount / 100, amount % 100, currency);
    }

    private static int run(String[] arguments) throws Exception {
        String url = System.getenv().getOrDefault("AMQP_URL", "amqp://guest:guest@127.0.0.1:5672/");
        switch (arguments.length == 0 ? "" : arguments[0] + " " + (arguments.length - 1)) { // the command and its arity
            case "search 4":
                return search(new Shop(url), arguments[1], arguments[2], arguments[3], Integer.parseInt(arguments[4]));
            case "buy 1":
                return new Checkout(new Shop(url)).buy(arguments[1], new String(System.in.readAllBytes(), StandardCharsets.UTF_8));
            case "recover 0":
                return new Checkout(new Shop(url)).recover();
            case "listen 0":
                return Listener.listen(new Shop(url), new Database());
            default:
                System.err.println(USAGE);
                return 64;
        }
    }

    public static void main(String[] arguments) {
        try {
            System.exit(run(arguments));
        } catch (Exception error) {
            // Never refund after a timeout or a lost connection: the message can still take effect.
            System.err.println("unfinished: " + error + (error.getCause() == null ? "" : ", caused by " + error.getCause()));
            System.exit(2);
        }
    }
}
