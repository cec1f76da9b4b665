import CarameloContract
import CarameloRuntime
import CarameloTime
import Testing

@testable import CarameloStats

@Suite("Deltas of one batch") struct DeltaTests {
    private let clock: LocalClock
    // Indices into the script's arguments.
    private let kind = 0
    private let bookings = 6
    private let amount = 7

    init() throws { clock = try LocalClock(timeZone: "America/Bogota") }

    @Test("A day without a midnight begins when the clocks go forward")
    func start() async {
        // This runs in a separate process, because the time zone is process-wide.
        await #expect(processExitsWith: .success) {
            let chile = try LocalClock(timeZone: "America/Santiago")
            for (day, start) in [("2024-09-07", "2024-09-07T04:00:00Z"), ("2024-09-08", "2024-09-08T04:00:00Z")] {
                try #require(chile.start(of: try #require(Day(day))) == Timestamp(start))
            }
        }
    }

    private func delta(
        _ number: Int, _ status: BookingOutcome.Status = .confirmed, to destination: String = "San Andrés",
        price: Int = 100
    ) -> Delta {
        var outcome = BookingOutcome(
            status: status, requestID: "r\(number)", bookingNumber: number,
            occurredAt: Timestamp(milliseconds: 1_795_255_200_123))
        outcome.destination = destination
        outcome.totalPrice = price
        return Delta(outcome, clock)
    }

    /// Kind, bookings and amount of each change after grouping, in any order.
    private func grouped(_ deltas: [Delta]) -> Set<[String]> {
        Set(
            Delta.grouped(deltas).map { delta in
                let texts = delta.arguments
                return [texts[kind], texts[bookings], texts[amount]]
            })
    }

    @Test("with the same destination and day are added up")
    func sums() {
        let deltas = [delta(1), delta(2, price: 50), delta(3, to: "Cartagena"), delta(4)]
        #expect(grouped(deltas) == [["confirmed", "1 2 4", "250"], ["confirmed", "3", "100"]])
    }

    @Test("are not added up if a booking is repeated or cancelled")
    func others() {
        let deltas = [delta(1), delta(1), delta(2), delta(2, .cancelled)]
        #expect(
            grouped(deltas) == [["confirmed", "1 2", "200"], ["confirmed", "1", "100"], ["cancelled", "2", "100"]])
    }

    @Test("are not added up beyond what Redis counts exactly")
    func largeAmounts() {
        let large = 3 * Contract.amounts.upperBound
        let deltas = Delta.grouped([delta(1, price: large), delta(2, price: large), delta(3, price: 1)])
        #expect(deltas.count == 2)
        #expect(deltas.allSatisfy { Int($0.arguments[amount]).map { $0 < 1 << 53 } == true })
    }
}
