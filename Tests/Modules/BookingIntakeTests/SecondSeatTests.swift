import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("Requests with unless_seated", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct SecondSeatTests {
    private func request(_ name: String = "Nora Beltrán", age: Int = 41, on flight: String = "F") -> SampleRequest {
        var request = SampleRequest(flight: flight, #""unless_seated": true"#).named(name)
        request.age = age
        return request
    }

    @Test("a passenger of the same name and age gets no second seat and no mail")
    func comparison() async throws {
        try await Intake.with { intake in
            for flight in ["F", "G"] { try await intake.offer(flight) }
            let first = request()
            let confirmation = try await intake.book(first)
            #expect(confirmation.status == .confirmed)
            #expect(try await intake.book(first) == confirmation)
            var second = request("BELTRAN/NORA")
            second.email = "other@example.com"
            #expect(try await intake.book(second).reason == .alreadySeated)
            #expect(try await intake.selectInt("SELECT count(*) FROM bookings WHERE is_unmailed") == 1)
            for other in [request(age: 40), request("Roan Beltrán"), request(on: "G")] {
                #expect(try await intake.book(other).status == .confirmed)
            }
            try await intake.handle(first.command("booking.cancel"))
            #expect(try await intake.book(request()).status == .confirmed)
            #expect(try await intake.seatsTaken("F") == 3)
        }
    }

    @Test("within a batch, only the requests that were accepted earlier count")
    func batch() async throws {
        try await Intake.with { intake in
            try await intake.offer("F")
            var (unchecked, tooCheap) = (request(), request())
            unchecked.more = SampleRequest(flight: "F").more
            tooCheap.more += #", "expected_total": 1"#
            var (eva, again) = (unchecked.named("Eva"), request("Eva"))
            // The booking numbers follow the ids, and the seats the order of arrival.
            (eva.id, again.id) = ("z", "a")
            let requests = [tooCheap, request(), request(), unchecked, eva, again]
            for disposition in try await intake.handle(requests.map(\.message)) { try await intake.price(disposition) }
            var reasons: [BookingOutcome.Reason?] = []
            for request in requests { reasons.append(try await intake.booking(request).reason) }
            #expect(reasons == [.priceChanged, nil, .alreadySeated, nil, nil, .alreadySeated])
        }
    }

    @Test("concurrent transactions give one seat")
    func race() async throws {
        try await Intake.with { intake in
            try await intake.offer("F")
            try await withThrowingDiscardingTaskGroup { group in
                for message in (0..<6).map({ _ in request().message }) {
                    group.addTask { _ = try await intake.deliver([message]) }
                }
            }
            #expect(try await intake.seatsTaken("F") == 1)
        }
    }

    @Test("the members of a group are compared with other bookings, but not with each other")
    func group() async throws {
        try await Intake.with { intake in
            try await intake.offer("F", seats: 3)
            try await intake.request(group: "first", request(), request())
            let second = try await intake.request(group: "second", request("Eva"), request())
            #expect(try second.answer(as: GroupAnswer.self).bookings.map(\.reason) == [.group, .alreadySeated])
            #expect(try await intake.selectInt("SELECT count(*) FROM bookings WHERE is_unmailed") == 2)
            #expect(try await intake.book(request("Eva")).status == .confirmed)
        }
    }

    @Test("a publisher's request is compared only with its own bookings")
    func publisher() async throws {
        try await Intake.with { intake in
            try await intake.offer("F")
            try await intake.book(request())
            for reason in [nil, BookingOutcome.Reason.alreadySeated] {
                let own = request()
                try await intake.price(intake.handle(SampleMessage("booking.request.shop", own.body)))
                #expect(try await intake.booking(own).reason == reason)
            }
        }
    }

    @Test("an exchange does not count the bookings that it replaces")
    func exchange() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            let onBoth = Family.exchange(Family.homeward, to: "out", suffix: "1") { $0.unlessSeated = true }
            #expect(try await intake.exchange(onBoth).bookings.allSatisfy { $0.reason == .alreadySeated })
            let sameFlight = Family.exchange(Family.homeward, to: "back") { $0.unlessSeated = true }
            #expect(try await intake.exchange(sameFlight).bookings.allSatisfy { $0.status == .confirmed })
        }
    }
}
