import CarameloContract
import CarameloModel
import Testing

@testable import CarameloVerifier

@Suite("Chaos: tariffs and their flights")
struct TariffMakerTests {
    private let maker = TariffMaker(seed: 1, beside: Generator(seed: 1, count: 100, prefix: "p"))

    @Test("every tariff is valid, and its rules name only the workload's destination")
    func tariffs() throws {
        var maker = maker
        let tariffs = (0..<100).map { _ in maker.nextTariff(for: 1_795_000_000_000..<1_795_000_003_000) }
        for message in tariffs.map(maker.message) {
            #expect(try TariffSet.read(JSON.encode(message)) == message)
            #expect(message.rules.allSatisfy { $0.destination == maker.destination })
        }
        #expect(!tariffs[0].rules.isEmpty && tariffs.contains(where: \.rules.isEmpty))
    }

    @Test("every flight is sold out without exceeding its seats, and keeps no hold")
    func flights() {
        var maker = maker
        for (flight, actions) in (0..<100).map({ _ in maker.nextFlight(at: .now) }) {
            var sold = 0
            var held: [String: Int] = [:]
            for action in actions {
                switch action {
                case .hold(let id, let seats): held[id] = seats
                case .release(let id): held[id] = nil
                case .book(let requests):
                    sold += requests.count
                    if let id = requests[0].holdID { held[id, default: 0] -= requests.count }
                }
                #expect(held.values.reduce(sold, +) <= flight.seats)
            }
            #expect(sold == flight.seats && held.values.allSatisfy { $0 == 0 })
        }
    }
}
