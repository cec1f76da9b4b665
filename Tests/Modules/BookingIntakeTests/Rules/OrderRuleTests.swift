import CarameloContract
import Testing

@testable import CarameloBookingIntake

@Suite("The order of commands")
struct OrderRuleTests {
    private let state = Reservations(
        [.sample(1) { $0.groupID = "g" }, .sample(2) { $0.groupID = "g" }, .sample(3)],
        [.sample("A", free: 6), .sample("full", free: 0), .sample("tight", free: 1), .sample("roomy")])

    private func move(_ ids: String..., to flight: String) -> AccessSet {
        AccessSet(writes: ids.map(Subject.booking), seats: .moved(to: flight))
    }

    private func cancelA(to flight: String) -> AccessSet {
        AccessSet(writes: ["A", flight].map(Subject.seats), seats: .vacated(flight: "A", to: [flight]))
    }

    @Test("a command waits for the earlier commands that change its dependencies, and for no others")
    func dependencies() {
        let single = AccessSet(writes: [.booking("1")], seats: .untouched)
        let group = AccessSet(writes: [.group("g")], seats: .freed)
        let table: [(AccessSet, earlier: Subject, waits: Bool)] = [
            (single, .booking("1"), true), (single, .booking("2"), false), (single, .group("g"), true),
            (single, .person(email: "1@EXAMPLE.com"), true), (single, .seats(flight: "A"), false),
            (group, .booking("2"), true), (group, .booking("3"), false),
            (move("1", to: "roomy"), .seats(flight: "roomy"), true),
            (move("1", to: "full"), .passengers(flight: "full"), true),
            (move("1", to: "tight"), .passengers(flight: "tight"), false),
            (move("1", "3", to: "tight"), .passengers(flight: "tight"), true),
            (move("1", "3", to: "roomy"), .booking("3"), true),
            (cancelA(to: "roomy"), .passengers(flight: "A"), true),
            (cancelA(to: "roomy"), .passengers(flight: "roomy"), false),
            (cancelA(to: "tight"), .passengers(flight: "tight"), true),
        ]
        for (accessSet, earlier, waits) in table {
            var order = CommandOrder(finished: [3])
            order.commands[earlier.key] = [1, 2, 3, 5]
            let predecessor = order.predecessor(of: 4, dependingOn: accessSet.dependencies(in: state))
            #expect(predecessor == (waits ? 2 : nil), "\(accessSet) after \(earlier)")
        }
    }

    @Test("a chain of commands waits for the same predecessor")
    func row() {
        var order = CommandOrder()
        let predecessors = (2...4).map { order.predecessor(of: $0, dependingOn: [], previous: $0 - 1) }
        #expect(predecessors == [1, 1, 1])
    }

    @Test("a booking that the batch has just moved counts as a passenger of its new flight")
    func moved() {
        var order = CommandOrder(finished: [1])
        order.commands["booking 3"] = [1, 2]
        order.recordMoves(of: move("3", to: "tight"), in: state)
        let predecessor = order.predecessor(of: 3, dependingOn: [.passengers(flight: "tight")])
        #expect(predecessor == 2)
    }
}
