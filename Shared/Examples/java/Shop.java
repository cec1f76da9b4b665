// What a shop needs: orders from an outbox table, a listener that misses nothing, a family, and the nightly check.
//
//     apt-get install default-jdk-headless librabbitmq-client-java libslf4j-java libgoogle-gson-java libpostgresql-jdbc-java
//     jars=/usr/share/java
//     export CLASSPATH=$jars/amqp-client.jar:$jars/slf4j-api.jar:$jars/slf4j-nop.jar:$jars/gson.jar:$jars/postgresql.jar
//     java Shop.java publish | listen | family | check
//
// Environment: AMQP_URL with the login of a publisher's user (helm/publishers makes it), SHOP_DATABASE with the PostgreSQL URL of
// your own orders, and IDLE, after how many seconds without an outcome `listen` ends (never).
// Exit status: 0 done, 1 rejected, or the check has found a difference.

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

public class Shop {
    /** The events that this program knows, each with its status. */
    private static final Map<String, String> STATUSES = Map.of("booking.confirmed", "confirmed",
            "booking.changed", "confirmed", "booking.rejected", "rejected", "booking.cancelled", "cancelled");
    private static final String SKIPPED = "skipped an unknown message";

    /** The publisher, as the broker verifies it by user_id. */
    private final String name;
    private final Channel channel;
    private final Connection database;
    private final String replyQueue;
    private final BlockingQueue<Delivery> replies = new LinkedBlockingQueue<>();
    private final AtomicBoolean returned = new AtomicBoolean();

    Shop(String url, Connection database) throws Exception {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setUri(url);
        if (factory.getVirtualHost().isEmpty()) {
            factory.setVirtualHost("/"); // what a URL that ends in "/" means
        }
        name = factory.getUsername();
        channel = factory.newConnection().createChannel();
        channel.confirmSelect();
        channel.addReturnListener((code, text, exchange, key, properties, body) -> returned.set(true));
        replyQueue = channel.queueDeclare().getQueue(); // exclusive
        channel.basicConsume(replyQueue, true, (tag, reply) -> replies.add(reply), tag -> { });
        this.database = database;
        // `booking` is the refusal or the latest event, which has the whole booking; `change` is that event's number.
        update("ALTER TABLE orders ADD COLUMN IF NOT EXISTS booking text,"
                + " ADD COLUMN IF NOT EXISTS change bigint NOT NULL DEFAULT 0");
        database.commit();
    }

    /** Returns when the broker has the message. Publishing it again after an error is harmless. */
    private void publish(String key, String id, String replyTo, String body) throws Exception {
        AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder().contentType("application/json")
                .deliveryMode(2).messageId(id).correlationId(id).replyTo(replyTo).userId(name).build();
        boolean mandatory = true;
        channel.basicPublish("bookings", key, mandatory, properties, body.getBytes(StandardCharsets.UTF_8));
        channel.waitForConfirmsOrDie(10_000);
        if (returned.getAndSet(false)) { // a return comes before its confirm
            throw new IOException("no queue takes " + key);
        }
    }

    /** Sends the question again while no answer comes, because answers are best effort. */
    private JsonObject ask(String key, JsonObject question) throws Exception {
        String id = UUID.randomUUID().toString();
        for (int attempt = 0; attempt < 10; attempt++) {
            publish(key, id, replyQueue, question.toString());
            Delivery reply;
            while ((reply = replies.poll(5, TimeUnit.SECONDS)) != null) {
                JsonObject answer = parse(reply.getBody());
                if (id.equals(reply.getProperties().getCorrelationId()) && !(key.equals("booking.group") && isPending(answer))) {
                    return answer;
                }
            }
        }
        throw new IOException("no answer to " + key);
    }

    private static boolean isPending(JsonObject answer) {
        for (JsonElement booking : list(answer)) {
            if (text(booking, "status").equals("pending")) {
                return true;
            }
        }
        return false;
    }

    /** Publishes the new orders. If it ends in between, some are published again, and booked once. */
    int publishOrders() throws Exception {
        int count = 0;
        while (true) {
            Map<String, String> orders = new LinkedHashMap<>();
            try (ResultSet rows = database.createStatement().executeQuery(
                    "SELECT request_id, request FROM orders WHERE state = 'new' LIMIT 100 FOR UPDATE SKIP LOCKED")) {
                while (rows.next()) {
                    orders.put(rows.getString(1), rows.getString(2));
                }
            }
            for (Map.Entry<String, String> order : orders.entrySet()) {
                // A refusal is only a reply, not an event, so replies go to the durable queue that `listen` reads.
                publish("booking.request", order.getKey(), name + ".outcomes", order.getValue());
                update("UPDATE orders SET state = 'sent' WHERE request_id = ? AND state = 'new'", order.getKey());
            }
            database.commit();
            count += orders.size();
            if (orders.isEmpty()) {
                System.out.println("published: " + count);
                return 0;
            }
        }
    }

    /** Stores an event or a refusal, and returns a log line. Other messages are skipped, so the listener continues. */
    private String store(byte[] body, String correlationId) throws SQLException {
        JsonObject event;
        String id;
        Long price;
        long change;
        try {
            event = parse(body);
            if (text(event, "ok").equals("false")) {
                update("UPDATE orders SET state = 'refused', booking = ? WHERE request_id = ? AND state IN ('new', 'sent')",
                        event.toString(), correlationId);
                database.commit();
                return "refused " + correlationId + " " + text(event, "code");
            }
            if (!text(event, "status").equals(STATUSES.get(text(event, "event")))) {
                return SKIPPED;
            }
            id = event.get("request_id").getAsString();
            price = event.has("total_price") ? event.get("total_price").getAsLong() : null;
            change = change(event);
        } catch (RuntimeException unreadable) {
            return SKIPPED;
        }
        String status = text(event, "status");
        // Events come in any order. A cancellation is final; otherwise the highest `change` is the latest.
        // A booking that another program has made with this login gets a new row.
        update("INSERT INTO orders (request_id, request, state, total_price, booking, change) VALUES (?, '', ?, ?, ?, ?)"
                + " ON CONFLICT (request_id) DO UPDATE SET state = excluded.state, total_price = excluded.total_price,"
                + " booking = excluded.booking, change = excluded.change"
                + " WHERE orders.state <> 'cancelled' AND (excluded.state = 'cancelled' OR orders.change <= excluded.change)",
                id, status, price, event.toString(), change);
        database.commit();
        return text(event, "event").replace("booking.", "") + " " + id + " " + text(event, "reason");
    }

    /** Stores each outcome before it acknowledges it. One that comes twice changes nothing the second time. */
    int listen() throws Exception {
        String idle = System.getenv().getOrDefault("IDLE", "");
        long milliseconds = idle.isEmpty() ? Long.MAX_VALUE : (long) (1_000 * Double.parseDouble(idle));
        BlockingQueue<Delivery> outcomes = new LinkedBlockingQueue<>();
        channel.basicQos(100);
        channel.basicConsume(name + ".outcomes", false, (tag, delivery) -> outcomes.add(delivery), tag -> { });
        Delivery delivery;
        while ((delivery = outcomes.poll(milliseconds, TimeUnit.MILLISECONDS)) != null) {
            String line = store(delivery.getBody(), Objects.toString(delivery.getProperties().getCorrelationId(), ""));
            channel.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
            System.out.println(line);
        }
        return 0;
    }

    /** Books three together, or none. */
    int family() throws Exception {
        String group = System.getenv().getOrDefault("GROUP_ID", UUID.randomUUID().toString());
        JsonArray requests = new JsonArray();
        // Escaped, since before Java 18 the encoding of sources depends on the locale.
        Object[][] passengers = {{"Ana G\u00f3mez", 34}, {"Luis G\u00f3mez", 9}, {"Eva G\u00f3mez", 7}};
        for (Object[] passenger : passengers) {
            JsonObject request = new JsonObject();
            request.addProperty("request_id", group + "." + (requests.size() + 1));
            request.addProperty("passenger_name", (String) passenger[0]);
            request.addProperty("passenger_age", (Integer) passenger[1]);
            request.addProperty("email", "ana@example.com");
            request.addProperty("destination", System.getenv().getOrDefault("DESTINATION", "Cartagena"));
            requests.add(request);
        }
        JsonObject question = new JsonObject();
        question.addProperty("group_id", group);
        question.add("requests", requests);
        JsonObject answer = ask("booking.group", question);
        int status = answer.has("code") ? 1 : 0;
        if (status == 1) {
            System.out.println("refused: " + text(answer, "code") + " " + text(answer, "detail"));
        }
        for (JsonElement booking : list(answer)) {
            System.out.println(text(booking, "status") + " " + text(booking, "request_id") + " " + text(booking, "reason"));
            if (!text(booking, "status").equals("confirmed")) {
                status = 1;
            }
        }
        return status;
    }

    /** The text that `check` compares. A cancellation is final, so only the changes of a confirmed booking matter. */
    private static String version(String status, long change) {
        return status.equals("confirmed") && change > 0 ? status + " (change " + change + ")" : status;
    }

    /** Compares the orders with the bookings in both directions, and the sum of the bookings with the report. */
    int check() throws Exception {
        Map<String, String> known = new HashMap<>();
        long total = 0;
        int differences = 0;
        String after = "";
        do {
            JsonObject question = new JsonObject();
            question.addProperty("after", after);
            JsonObject page = ask("query.bookings." + name, question);
            for (JsonElement booking : list(page)) {
                known.put(text(booking, "request_id"), version(text(booking, "status"), change(booking)));
                if (text(booking, "status").equals("confirmed")) {
                    total += booking.getAsJsonObject().get("total_price").getAsLong();
                }
            }
            after = text(page, "next");
        } while (!after.isEmpty());
        Map<String, String> orders = new TreeMap<>();
        known.keySet().forEach(id -> orders.put(id, "missing"));
        try (ResultSet rows = database.createStatement().executeQuery("SELECT request_id, state, change FROM orders")) {
            while (rows.next()) {
                orders.put(rows.getString(1), version(rows.getString(2), rows.getLong(3)));
            }
        }
        for (String id : orders.keySet()) {
            String here = orders.get(id);
            String there = known.getOrDefault(id, "unknown");
            boolean isUnbooked = here.matches("new|refused") && there.equals("unknown");
            if (!here.equals(there) && !isUnbooked) {
                differences++;
                System.out.printf("differs: %s is %s here, %s there%n", id, here, there);
            }
        }
        long collected = ask("query.report." + name, new JsonObject()).get("total_collected").getAsLong();
        if (collected != total) {
            differences++;
            System.out.printf("differs: the bookings make %d, the report says %d%n", total, collected);
        }
        System.out.printf("checked: %d bookings, %d differences%n", known.size(), differences);
        return differences == 0 ? 0 : 1;
    }

    private void update(String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = database.prepareStatement(sql)) {
            for (int index = 0; index < values.length; index++) {
                statement.setObject(index + 1, values[index], values[index] instanceof String
                        ? java.sql.Types.VARCHAR : java.sql.Types.BIGINT);
            }
            statement.executeUpdate();
        }
    }

    private static JsonObject parse(byte[] body) {
        return JsonParser.parseString(new String(body, StandardCharsets.UTF_8)).getAsJsonObject();
    }

    private static JsonArray list(JsonObject answer) {
        return answer.has("bookings") ? answer.getAsJsonArray("bookings") : new JsonArray();
    }

    private static String text(JsonElement object, String field) {
        return object.getAsJsonObject().has(field) ? object.getAsJsonObject().get(field).getAsString() : "";
    }

    private static long change(JsonElement booking) {
        return booking.getAsJsonObject().has("change") ? booking.getAsJsonObject().get("change").getAsLong() : 0;
    }

    /** JDBC wants the login apart from the URL. */
    private static Connection connect(String url) throws SQLException {
        URI address = URI.create(url);
        String[] login = (address.getUserInfo() == null ? "" : address.getUserInfo()).split(":", 2);
        int port = address.getPort() < 0 ? 5432 : address.getPort();
        Connection connection = DriverManager.getConnection(
                "jdbc:postgresql://" + address.getHost() + ":" + port + address.getPath(), login[0],
                login.length > 1 ? login[1] : "");
        connection.setAutoCommit(false);
        return connection;
    }

    public static void main(String[] arguments) throws Exception {
        String command = arguments.length == 1 ? arguments[0] : "";
        if (!command.matches("publish|listen|family|check")) {
            System.err.println("Shop publish | listen | family | check");
            System.exit(64);
        }
        Shop shop = new Shop(System.getenv().getOrDefault("AMQP_URL", "amqp://guest:guest@127.0.0.1:5672/"),
                connect(System.getenv("SHOP_DATABASE")));
        switch (command) {
            case "publish":
                System.exit(shop.publishOrders());
                break;
            case "listen":
                System.exit(shop.listen());
                break;
            case "family":
                System.exit(shop.family());
                break;
            default:
                System.exit(shop.check());
        }
    }
}
