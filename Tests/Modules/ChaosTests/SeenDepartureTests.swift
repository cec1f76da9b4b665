import CarameloAMQP
import CarameloChecking
import CarameloContract
import Foundation
import Testing

@Suite("Chaos: fields that earlier releases leave out")
struct SeenDepartureTests {
    /// Counts the faults in confirmations of one booking on a flight, each with a departure in so many seconds or none.
    private func faults(_ departures: [Int?], hasEarlierRelease: Bool) -> Int {
        var run = SampleRun()
        run.announced = []
        for seconds in departures {
            var outcome = BookingOutcome(
                status: .confirmed, requestID: "a", bookingNumber: 1, occurredAt: SampleRun.time)
            outcome.flightID = "F"
            outcome.departsAt = seconds.map { SampleRun.time.advanced(bySeconds: $0) }
            run.announce(outcome)
        }
        var seen = SeenEvents(Translator(zone: .gmt), hasEarlierRelease: hasEarlierRelease)
        for message in run.announced { seen.add(message) }
        return seen.differences.count
    }

    @Test("a confirmation has its departure, and the same one each time")
    func today() {
        #expect(faults([60, 60], hasEarlierRelease: false) == 0)
        #expect(faults([nil], hasEarlierRelease: false) == 1)
        #expect(faults([60, nil], hasEarlierRelease: false) == 1)
    }

    @Test("an earlier release may leave it out, but not change it")
    func earlier() {
        #expect(faults([60, nil], hasEarlierRelease: true) == 0)
        #expect(faults([nil, 60], hasEarlierRelease: true) == 0)
        #expect(faults([60, 120], hasEarlierRelease: true) == 1)
    }

    @Test("0.1 may leave out the publisher and the flight, too, but only all together")
    func earliest() {
        func faults(after change: (inout BookingOutcome) -> Void, hasEarlierRelease: Bool = true) -> Int {
            var run = SampleRun()
            run.announced = []
            var outcome = BookingOutcome(
                status: .confirmed, requestID: "a", bookingNumber: 1, occurredAt: SampleRun.time)
            (outcome.publisher, outcome.flightID, outcome.departsAt) = ("shop-7", "F", SampleRun.time)
            run.announce(outcome)
            change(&outcome)
            run.announce(outcome)
            var seen = SeenEvents(Translator(zone: .gmt), hasEarlierRelease: hasEarlierRelease)
            for message in run.announced { seen.add(message) }
            return seen.differences.count
        }
        func leaveAllOut(_ outcome: inout BookingOutcome) {
            (outcome.publisher, outcome.flightID, outcome.departsAt) = (nil, nil, nil)
        }
        #expect(faults(after: leaveAllOut) == 0)
        #expect(faults(after: leaveAllOut, hasEarlierRelease: false) == 1)
        #expect(faults(after: { $0.publisher = nil }) == 1)
        #expect(faults(after: { $0.publisher = "shop-8" }) == 1)
    }
}
