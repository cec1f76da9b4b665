import com.google.gson.FieldNamingPolicy;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** The shop's connection to the broker. Only one thread may use an instance. */
class Shop {
    static final Gson JSON = new GsonBuilder().setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_UNDERSCORES).create();

    /** The publisher's login, with which every routing key ends. */
    final String name;
    final Channel channel;
    private final String replyQueue;
    private final BlockingQueue<Delivery> replies = new LinkedBlockingQueue<>();
    private final AtomicBoolean returned = new AtomicBoolean();

    Shop(String url) throws Exception {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setUri(url);
        if (factory.getVirtualHost().isEmpty()) {
            factory.setVirtualHost("/"); // what a URL that ends in "/" means
        }
        factory.setAutomaticRecoveryEnabled(false); // it would restore the connection, but not republish
        name = factory.getUsername();
        channel = connect(factory).createChannel();
        channel.confirmSelect();
        channel.addReturnListener((code, text, exchange, key, properties, body) -> returned.set(true));
        replyQueue = channel.queueDeclare().getQueue(); // exclusive
        channel.basicConsume(replyQueue, true, (tag, reply) -> replies.add(reply), tag -> { });
    }

    /** Returns the final reply. A reply can be lost, so the same message is sent again after a timeout. */
    Messages.Reply ask(String key, Object message) throws Exception {
        String id = UUID.randomUUID().toString();
        for (int attempt = 0; attempt < 10; attempt++) {
            publish(key, id, JSON.toJson(message));
            Delivery delivery;
            while ((delivery = replies.poll(5, TimeUnit.SECONDS)) != null) {
                String body = new String(delivery.getBody(), StandardCharsets.UTF_8);
                Messages.Reply reply = JSON.fromJson(body, Messages.Reply.class);
                boolean isPending = reply.bookings.stream().anyMatch(booking -> booking.status.equals("pending"));
                if (id.equals(delivery.getProperties().getCorrelationId()) && !isPending) {
                    return reply;
                }
            }
        }
        throw new TimeoutException("no reply to " + key);
    }

    /** Returns when a queue has accepted the message. */
    private void publish(String key, String id, String body) throws Exception {
        // A customer is waiting, so a booking passes any bulk load. Other commands must have no priority.
        Integer priority = key.equals("booking.group") ? 5 : null;
        AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder().contentType("application/json")
                .deliveryMode(2).messageId(id).correlationId(id).replyTo(replyQueue).priority(priority).build();
        boolean mandatory = true;
        channel.basicPublish("bookings", key + "." + name, mandatory, properties, body.getBytes(StandardCharsets.UTF_8));
        // A return arrives before its confirm.
        if (!channel.waitForConfirms(30_000) || returned.getAndSet(false)) {
            throw new IOException("no queue has accepted " + key);
        }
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
