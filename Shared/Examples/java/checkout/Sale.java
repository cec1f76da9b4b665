import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The steps of an order, and what they have stored so far. Each step is idempotent and returns the next state. After a
 * crash, the step of the stored state runs again.
 */
class Sale {
    static class Cart {
        List<Messages.Flight> flights;
        List<Messages.Request> passengers;
        String paymentToken;
    }

    static class Seats {
        String flightId;
        int seats;
    }

    static class Hold {
        String holdId;
        List<Seats> flights = new ArrayList<>();
        int seconds;
    }

    Hold hold = new Hold();
    List<Messages.Request> requests = new ArrayList<>();
    String paymentToken, expiresAt, reason = "";
    long charged, refund;
    boolean isSold;

    /** Builds the hold and the requests. They are stored, so that every retry has the same ids and contents. */
    static Sale of(String key, Cart cart, int holdSeconds) {
        if (cart == null || cart.flights == null || cart.passengers == null || cart.paymentToken == null) {
            throw new IllegalArgumentException("a cart needs flights, passengers and a payment_token");
        }
        Sale sale = new Sale();
        sale.paymentToken = cart.paymentToken;
        sale.hold.holdId = key;
        sale.hold.seconds = holdSeconds;
        for (Messages.Flight flight : cart.flights) {
            Seats seats = new Seats();
            seats.flightId = flight.flightId;
            seats.seats = cart.passengers.size();
            sale.hold.flights.add(seats);
            for (Messages.Request passenger : cart.passengers) {
                Messages.Request request = Shop.JSON.fromJson(Shop.JSON.toJson(passenger), Messages.Request.class); // a copy
                request.requestId = key + "." + (sale.requests.size() + 1);
                request.flightId = flight.flightId;
                request.holdId = key;
                sale.requests.add(request);
            }
        }
        return sale;
    }

    String step(String state, Shop shop, Bank bank) throws Exception {
        switch (state) {
            case "new":
                return holdSeats(shop);
            case "held":
                return pay(bank);
            case "paid":
                return book(shop);
            case "refunding":
                bank.refund(hold.holdId, refund);
                return isSold ? "booked" : "releasing";
            case "releasing":
                shop.ask("seats.release", Map.of("hold_id", hold.holdId));
                return "failed";
            default:
                throw new IllegalStateException("unknown state " + state);
        }
    }

    private String holdSeats(Shop shop) throws Exception {
        Messages.Reply reply = shop.ask("seats.hold", hold);
        if (reply.code != null) {
            reason = reply.code;
            return "failed";
        }
        for (Messages.Request request : requests) {
            Messages.Flight held = reply.flights.stream().filter(f -> f.flightId.equals(request.flightId)).findAny().get();
            request.destination = held.destination;
            request.expectedTotal = held.priceFor(request);
        }
        expiresAt = reply.expiresAt;
        return "held";
    }

    private String pay(Bank bank) throws Exception {
        long due = requests.stream().mapToLong(request -> request.expectedTotal).sum();
        // Ask the bank first: the customer may have paid before a crash, even if the hold has expired since.
        if (!bank.hasCharged(hold.holdId)) {
            // Keep the last fifth of the hold in reserve, because a hold can expire while its requests are queued.
            boolean isExpired = !Instant.now().isBefore(Instant.parse(expiresAt).minusSeconds(hold.seconds / 5));
            if (isExpired || !bank.charge(hold.holdId, paymentToken, due)) {
                reason = isExpired ? "hold_expired" : "payment_declined";
                return "releasing";
            }
        }
        charged = due;
        return "paid";
    }

    /** Also runs after the hold has expired: the seats may still be free, and expected_total protects the price. */
    private String book(Shop shop) throws Exception {
        Messages.Reply reply = shop.ask("booking.group", Map.of("group_id", hold.holdId, "requests", requests));
        // If one flight is cancelled while the bookings are pending, the other flights stay booked.
        Set<String> reasons = new TreeSet<>();
        refund = charged;
        for (int index = 0; index < reply.bookings.size(); index++) { // in the order of the requests
            Messages.Booking booking = reply.bookings.get(index);
            if (!booking.status.equals("rejected")) {
                isSold = true;
                refund -= requests.get(index).expectedTotal;
            } else if (!booking.reason.equals("group")) {
                reasons.add(booking.reason);
            }
        }
        reason = reply.code != null ? reply.code : String.join(" ", reasons);
        return refund == 0 && isSold ? "booked" : "refunding";
    }
}
