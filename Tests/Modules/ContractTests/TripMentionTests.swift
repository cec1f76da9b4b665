import CarameloContract
import Testing

@Suite("Dead letters about the bookings of a trip")
struct TripMentionTests {
    @Test(
        "a booking is found in a list of ids and as a replaced booking, but not under another key",
        arguments: [
            (#"{"request_ids": ["a", "b-1"], "passenger_name": "Eva"#, true), (#"{"requestIds":["b-1"]}"#, true),
            (#"{"requests": [{"request_id": "c", "replaces": "b-1"}]}"#, true),
            (#"{"request_ids": ["a"], "flight_id": "b-1"}"#, false), (#"{"move_to": ["a", "b-1"]}"#, false),
        ])
    func mentions(body: String, isAbout: Bool) {
        #expect(BookingMentions(of: ["b-1"]).occur(inBody: Array(body.utf8)) == isAbout)
    }
}
