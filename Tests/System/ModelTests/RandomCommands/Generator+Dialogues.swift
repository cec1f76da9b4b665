import CarameloChecking
import CarameloModel
import CarameloRandom

extension Generator {
    /// Generates commands of which each waits for the previous reply. They have their own destination, flight and
    /// customer.
    mutating func dialogue() -> Scenario {
        let number = next()
        func booking(_ name: String, to destination: String, _ more: [String: Value] = [:]) -> SentRequest {
            var request = request(email: "c\(number)@example.com")
            request.id = "c\(number)-\(name)"
            request.fields["destination"] = .text(destination)
            request.fields["flight_id"] = nil
            request.fields["passenger_age"] = .integer(random.happens(25) ? 8 : 40)
            return SentRequest(id: request.id, fields: request.fields.merging(more) { $1 })
        }
        let fare = Fare(base: random.number(0...9_999_999), tax: random.number(0...99), petTax: 7)
        var dearer = fare
        dearer.base += 1_000_000
        if random.happens(25) {
            let destination = "Isla \(number)"
            let first = booking("1", to: destination)
            let second = booking("2", to: destination)
            let third = booking("3", to: destination)
            return .dialogue([
                .request(booking("0", to: destination)), .set(DestinationChange(destination, fare, revision: 3)),
                .request(first),
                .set(DestinationChange(destination, dearer, revision: 3)),
                .set(DestinationChange(destination, dearer, revision: 4)),
                .request(second), .correct(first.id, name: "Zoë \(number)", revision: 1), .cancel(first.id),
                .correct(first.id, name: "Nobody", revision: 2),
                .set(DestinationChange(destination, fare, revision: 2)),
                .request(third), .correct(third.id, name: "Ana \(number)", revision: 1), .request(first),
                .cancel(first.id),
                .request(second), .cancel("c\(number)-0"),
            ])
        }
        let flight = "C\(number)"
        let seat: [String: Value] = ["flight_id": .text(flight)]
        // A dialogue is checked apart from the commands that run beside it. So it must not schedule the first flight
        // to a destination, which would decide whether those commands need a flight.
        let destination = random.one(of: Array(Self.fixed.prefix(Self.roomy.count))) ?? ""
        func schedule(_ seats: Int, _ revision: Int) -> Command {
            .schedule(FlightChange(flight, to: destination, departs: Self.future, seats: seats, revision: revision))
        }
        let requests = (0...4).map { booking("\($0)", to: destination, seat) }
        if random.happens(30) { return departure(of: flight, to: destination, with: requests[0]) }
        if random.happens(60) {
            // One of three passengers can move to each other flight, unless they are a family with a child.
            let other = FlightChange("\(flight)-other", to: destination, departs: Self.future, seats: 1, revision: 1)
            let later = FlightChange(
                "\(flight)-later", to: destination, departs: Self.future, seats: random.number(1...3))
            let alternatives = [other.flight] + (random.happens(60) ? [later.flight] : [])
            return .dialogue(
                [schedule(3, 1), .schedule(other), .schedule(later)] + requests.prefix(3).map(Command.request)
                    + [
                        .move(requests[0].id, flight: other.flight), .move(requests[1].id, flight: other.flight),
                        .move(requests[0].id, flight: "\(flight)-none"), .move(requests[0].id, flight: flight),
                        .end(flight: flight, moveTo: alternatives), .comment(requests[0].id, text: "Otro vuelo."),
                        .comment(requests[2].id, text: "Sin vuelo."),
                    ])
        }
        let elsewhere = FlightChange(
            flight, to: Self.fixed.first { $0 != destination } ?? "", departs: Self.future, seats: 1, revision: 2)
        return .dialogue([
            .request(requests[0]), schedule(1, 1), .request(requests[1]), .request(requests[2]), schedule(0, 2),
            .schedule(elsewhere),
            .cancel(requests[1].id), .request(requests[3]), schedule(2, 2), .request(requests[4]), schedule(1, 1),
            .cancel(requests[3].id), schedule(1, 3), .request(requests[2]), .cancel(requests[2].id),
        ])
    }

    /// Lets a flight depart with a passenger, who can then no longer move or cancel. The flight can only be cancelled
    /// with `force`.
    private func departure(of flight: String, to destination: String, with request: SentRequest) -> Scenario {
        let other = "\(flight)-other"
        func schedule(_ flight: String, departs: String = Self.future, seats: Int, _ revision: Int) -> Command {
            .schedule(FlightChange(flight, to: destination, departs: departs, seats: seats, revision: revision))
        }
        let left = FlightChange(
            flight, to: destination, departs: "2020-01-01T00:00:00Z", seats: 1, revision: 2, force: true)
        return .dialogue([
            schedule(flight, seats: 1, 1), schedule(other, seats: 1, 1), .request(request),
            schedule(flight, departs: left.departs, seats: 1, 2), .schedule(left), .move(request.id, flight: other),
            .cancel(request.id), .end(flight: flight, moveTo: [other]), schedule(other, seats: 0, 2),
            .end(flight: flight, moveTo: [other], force: true), .comment(request.id, text: "No salió."),
        ])
    }
}
