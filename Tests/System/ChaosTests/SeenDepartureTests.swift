import CarameloAMQP
import CarameloChecking
import CarameloContract
import Foundation
import Testing

@Suite("Chaos: the departure in confirmations")
struct SeenDepartureTests {
    /// Counts the violations in several confirmations of one booking on a flight.
    /// - Parameter departures: the departure in each confirmation, in seconds after the booking; nil to omit it.
    private func violations(_ departures: [Int?]) -> Int {
        var run = SampleRun()
        run.published = []
        for seconds in departures {
            var outcome = BookingOutcome(
                status: .confirmed, requestID: "a", bookingNumber: 1, occurredAt: SampleRun.time)
            outcome.flightID = "F"
            outcome.departsAt = seconds.map { SampleRun.time.advanced(bySeconds: $0) }
            run.publish(outcome)
        }
        var seen = SeenEvents(Translator(zone: .gmt))
        for message in run.published { seen.add(message) }
        return seen.differences.count
    }

    @Test("a confirmation has its departure, and the same one each time")
    func departure() {
        #expect(violations([60, 60]) == 0)
        #expect(violations([nil]) == 1)
        #expect(violations([60, nil]) == 1)
        #expect(violations([60, 120]) == 1)
    }
}
