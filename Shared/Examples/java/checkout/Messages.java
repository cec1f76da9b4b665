import java.util.List;

/** The fields of Caramelo's messages that this program uses. Gson omits null fields. Amounts are in hundredths. */
class Messages {
    static class Request {
        String requestId, passengerName, email, phone, language, flightId, destination, holdId;
        Integer passengerAge;
        boolean hasPet, hasPromotion;
        Long expectedTotal;
    }

    /** A flight in a search result, or in the reply to a hold. */
    static class Flight {
        String flightId, destination, departsAt, originTimeZone;
        long baseFare, tax, petTax, promotionDiscount, totalPrice;
        int seatsFree;

        long priceFor(Request request) {
            return baseFare - (request.hasPromotion ? promotionDiscount : 0) + tax + (request.hasPet ? petTax : 0);
        }
    }

    /** A booking in the reply to a group, or in an event. */
    static class Booking {
        String event, requestId, status, reason;
        Long totalPrice;
        long change;
    }

    /** Any reply. Only a refusal has a code. */
    static class Reply {
        String code, detail, next, currency, expiresAt;
        List<Flight> flights = List.of();
        List<Booking> bookings = List.of();
    }
}
