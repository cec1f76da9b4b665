import CarameloContract
import Testing

@testable import CarameloBookings

@Suite("Warnings about a part of a trip")
struct TripWarningTests {
    private let trip = SampleTrip.family.on()

    @Test("a single change names the bookings that keep the old value")
    func change() {
        #expect(
            trip.warnings(about: BookingChange(requestID: "r1", flightID: "LATER")) == [
                "Other bookings keep the flight OUT: Luis Gómez (2), Eva Ruiz (3). "
                    + "To include them: bookings trip move 1 --leg OUT --to LATER"
            ])
        #expect(
            trip.warnings(about: BookingChange(requestID: "r3", passengerName: "Eva O'Hara")) == [
                "Other bookings keep the old name: Eva Ruiz (6). "
                    + #"To include them: bookings trip change 3 --passenger 3 --name 'Eva O'\''Hara'"#
            ])
        #expect(trip.warnings(about: BookingChange(requestID: "r1", email: "m@example.com")).count == 1)
        #expect(trip.warnings(about: BookingChange(requestID: "r1", email: "MARTA@example.com", flightID: "OUT")) == [])
    }

    @Test("a single cancellation warns of the remaining bookings, but not for the last booking")
    func cancel() {
        var family = SampleTrip.family
        #expect(
            family.on(day: 2).warnings(aboutCancelling: "r4").first?.contains("Luis Gómez (5), Eva Ruiz (6)") == true)
        family.cancel([5, 6])
        #expect(family.on(day: 2).warnings(aboutCancelling: "r4") == [])
    }

    @Test("only a cancellation that includes a flown booking meets an objection")
    func flown() {
        let trip = SampleTrip.family.on(day: 2)
        #expect(trip.objection(toRefunding: "r1")?.contains("has departed (OUT)") == true)
        #expect(trip.objection(toRefunding: nil)?.hasSuffix("bookings trip cancel 1") == true)
        #expect(trip.objection(toRefunding: "r4") == nil && self.trip.objection(toRefunding: nil) == nil)
        #expect(trip.warnings(aboutCancelling: "r1") == [])
    }

    @Test("a child is not separated from the adults without a warning")
    func children() {
        func warnings(_ moving: Range<Int>) -> [String] {
            trip.warnings(aboutMoving: Array(trip.bookings[moving]), to: "LATER")
        }
        #expect(warnings(0..<2) == ["Only children would remain on OUT: Eva Ruiz (3)."])
        #expect(warnings(2..<3) == ["Only children would be on LATER: Eva Ruiz (3)."])
        #expect(warnings(0..<3) == [] && warnings(1..<3) == [])
    }
}
