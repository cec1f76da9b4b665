// Books one seat on a flight, and prints the outcome. docs/integrating/first-booking.md describes how to run it.
//
//     java FirstBooking.java FLIGHT DESTINATION
//
// AMQP_URL names the broker. The exit status is 0 if the booking is confirmed.

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

public class FirstBooking {
    public static void main(String[] arguments) throws Exception {
        if (arguments.length != 2) {
            fail("usage: FirstBooking FLIGHT DESTINATION");
        }
        String order = UUID.randomUUID().toString();
        // The name is escaped, because before Java 18 the encoding of source files depends on the locale.
        Map<String, Object> request = Map.of(
                "request_id", order + ".1", "passenger_name", "Ana G\u00f3mez", "passenger_age", 34,
                "email", "ana@example.com", "flight_id", arguments[0], "destination", arguments[1]);
        String group = new Gson().toJson(Map.of("group_id", order, "requests", List.of(request)));

        ConnectionFactory factory = new ConnectionFactory();
        factory.setUri(System.getenv().getOrDefault("AMQP_URL", "amqp://guest:guest@127.0.0.1:5672/"));
        if (factory.getVirtualHost().isEmpty()) {
            factory.setVirtualHost("/"); // what a URL that ends in "/" means
        }

        BlockingQueue<String> replies = new ArrayBlockingQueue<>(10);
        String body;
        try (Connection connection = connect(factory)) {
            Channel channel = connection.createChannel();
            channel.confirmSelect();
            channel.addReturnListener((code, text, exchange, key, properties, message) ->
                    replies.add("{\"returned\": \"" + text + "\"}"));
            String replyQueue = channel.queueDeclare().getQueue(); // exclusive
            channel.basicConsume(replyQueue, true,
                    (tag, reply) -> replies.add(new String(reply.getBody(), StandardCharsets.UTF_8)), tag -> { });

            AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                    .contentType("application/json")
                    .deliveryMode(2) // persistent
                    .messageId(UUID.randomUUID().toString()) // new for each command, but unchanged if it is sent again
                    .replyTo(replyQueue)
                    .build();
            String key = "booking.group." + factory.getUsername(); // makes this login the owner of the booking
            boolean mandatory = true;
            channel.basicPublish("bookings", key, mandatory, properties, group.getBytes(StandardCharsets.UTF_8));
            channel.waitForConfirmsOrDie(10_000);
            body = replies.poll(30, TimeUnit.SECONDS);
        }

        if (body == null) {
            fail("no reply within 30 s");
        }
        JsonObject reply = new Gson().fromJson(body, JsonObject.class);
        JsonObject booking = reply.has("bookings") ? reply.getAsJsonArray("bookings").get(0).getAsJsonObject() : null;
        if (booking == null || !booking.get("status").getAsString().equals("confirmed")) {
            fail("not booked: " + body);
        }
        System.out.println("confirmed: booking " + booking.get("booking_number"));
    }

    private static void fail(String message) {
        System.err.println(message);
        System.exit(1);
    }

    /** With amqps://, verifies the broker's certificate and host name. setUri alone accepts any certificate. */
    private static Connection connect(ConnectionFactory factory) throws Exception {
        if (!factory.isSSL()) {
            return factory.newConnection();
        }
        factory.useSslProtocol(SSLContext.getDefault());
        factory.setSocketConfigurator(socket -> {
            SSLParameters parameters = ((SSLSocket) socket).getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            ((SSLSocket) socket).setSSLParameters(parameters);
            socket.setTcpNoDelay(true);
        });
        // The library would look up the host's address, and compare that with the certificate.
        return factory.newConnection(() -> List.of(new Address(factory.getHost(), factory.getPort())));
    }
}
