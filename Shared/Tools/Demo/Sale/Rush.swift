import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import Glibc
import Synchronization

/// Sends more buyers to a flight than it has seats, and kills a service when half of the free seats are gone.
final class Rush: Sendable {
    private static let buyers = 60
    private static let firstNames = ["Camila", "Mateo", "Lucía", "Andrés", "Elena", "Tomás", "Irma", "Julián"]
    private static let surnames = ["Rojas", "Díaz", "Mora", "Gil", "Vargas", "Ortiz", "Muñoz", "Castro", "Ríos"]

    private let shop: Shop
    private let flight: Timetable.Entry
    private let processToKill: Int32?
    private let holds = Atomic(0)

    init(shop: Shop, flight: Timetable.Entry, processToKill: Int32?) {
        self.shop = shop
        self.flight = flight
        self.processToKill = processToKill
    }

    func run(_ records: Records) async throws {
        let free = try await shop.ask(FlightQuery(flightID: flight.id)).seatsFree ?? 0
        Output.standard.line("\(Self.buyers) buyers want the last \(free) seats of \(flight.id).")
        let payments = try await withThrowingTaskGroup(of: [Records.Payment].self) { group in
            for buyer in 1...Self.buyers {
                group.addTask { try await self.checkOut(buyer, killingAt: free / 2) }
                // This interval ensures that the crash interrupts checkouts at every stage.
                try await Task.sleep(for: .milliseconds(10))
            }
            var payments: [Records.Payment] = []
            for try await paid in group { payments += paid }
            return payments
        }
        try records.save(records.payments() + payments)
        // Wait for the confirmations here. After the flight is cancelled, notifier would replace an unsent confirmation
        // with the later notice.
        for payment in payments { _ = try await records.mail(to: payment.email, where: \.isConfirmation) }
        let refused = Self.buyers - payments.count
        Output.standard.line("\(payments.count) buyers are confirmed. \(refused) are told flight_full before they pay.")
        let prices = Dictionary(grouping: payments, by: \.amount).sorted { $0.key < $1.key }
        let steps = prices.map { "\($1.count) pay \(Currency.cop.write($0))" }
        Output.standard.line("The price rises as the flight fills: \(steps.joined(separator: ", then ")).")
    }

    private func checkOut(_ buyer: Int, killingAt fatalHold: Int) async throws -> [Records.Payment] {
        let name = "\(Self.firstNames[buyer % Self.firstNames.count]) \(Self.surnames[buyer % Self.surnames.count])"
        let order = Shop.Order(
            id: "buyer\(buyer)", email: "buyer\(buyer)@example.com", phone: "+57 300 555 0\(100 + buyer)",
            passengers: [(name, 18 + buyer)], flights: [flight])
        guard let hold = try await shop.hold(order) else { return [] }
        if let processToKill, holds.add(1, ordering: .relaxed).newValue == fatalHold {
            guard kill(processToKill, SIGKILL) == 0 else {
                throw SaleFailure("process \(processToKill) could not be killed")
            }
            Output.standard.line("After \(fatalHold) holds, booking-intake is killed with SIGKILL and started again.")
        }
        return try await shop.book(order, hold)
    }
}
