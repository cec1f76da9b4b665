import CarameloAMQP
import CarameloChecking
import CarameloContract
import CarameloModel

@testable import CarameloVerifier
@testable import caramelo_faults

extension CheckerTests {
    static let flaws: [Flaw] = stored + published + counted + deadLetters

    private static let stored = [
        Flaw("a request is lost", "lost", "a") { $0.observed.bookings["a"] = nil },
        Flaw("a request stays pending", "lost", "a") { $0.observed.bookings["a"] = .init(outcome: nil) },
        Flaw("a booking without a request", "unexpected", "x") { run in
            run.observed.bookings["x"] = run.observed.bookings["a"]
        },
        Flaw("a wrong price", "unexpected", "a") { $0.changeStored("a") { $0.amounts?.total += 1 } },
        Flaw("a discount rounded down", "unexpected", "c") { run in
            run.changeStored("c") { outcome in
                outcome.amounts?.discount -= 1
                outcome.amounts?.total += 1
            }
        },
        Flaw("a departure that differs from the flight's", "unexpected", "a") { run in
            run.observed.bookings["a"]?.flight = "F"
            run.observed.bookings["a"]?.departs = 4_081_312_800_001
        },
        Flaw("wrong points", "unexpected", "a") { $0.changeStored("a") { $0.points = 21 } },
        Flaw("a second first booking", "unexpected", "juan@example.com") { run in
            run.changeStored("c") { outcome in
                outcome.isFirst = true
                outcome.points = 519
            }
        },
        Flaw("a wrong name", "unexpected", "a") { run in
            run.changeStored("a") { $0.echo["passenger_name"] = .text("Nobody") }
        },
        Flaw("a rejection without a reason", "unexpected", "c") { run in
            run.changeStored("c") { outcome in
                let echo = outcome.echo
                outcome = Outcome(.rejected)
                (outcome.echo, outcome.reason) = (echo, "expired")
            }
        },
        Flaw("an overbooked flight", "unexpected", "F") { run in
            run.observed.bookings["b"] = nil
            run.removeEvent("booking.rejected", of: "b")
            run.confirm("b", 2, age: 30, email: "maria@example.com", total: 21_000_005, points: 521, isFirst: true)
        },
        Flaw("a rejection from a flight with a free seat", "unexpected", "F") { run in
            run.observed.bookings["a"] = nil
            run.removeEvent("booking.confirmed", of: "a")
            run.reject("a", 1, age: 9, email: "juan@example.com", .flightFull)
        },
        Flaw("a cancellation without effect", "lost", "d") { $0.changeStored("d") { $0.status = .confirmed } },
        Flaw("a cancelled booking without a cancellation", "unexpected", "c") {
            $0.changeStored("c") { $0.status = .cancelled }
        },
        Flaw("a cancellation that was accepted but has no effect", "lost", "c") { run in
            var entry = SampleRun.entry(.cancel, .cancel("c"))
            entry.planned.wantsReply = true
            entry.reply = .done
            run.history.load.append(entry)
        },
        Flaw("a wrong reply to a duplicate", "unexpected", "a") { run in
            run.change("a") { entry in
                if entry.planned.kind == .duplicate { entry.reply = .refused("request_id_reused") }
            }
        },
    ]

    private static let published = [
        Flaw("a missing booking.confirmed", "lost", "a") { $0.removeEvent("booking.confirmed", of: "a") },
        Flaw("a missing booking.rejected", "lost", "b") { $0.removeEvent("booking.rejected", of: "b") },
        Flaw("a missing booking.cancelled", "lost", "d") { $0.removeEvent("booking.cancelled", of: "d") },
        Flaw("a missing candy.accounted", "lost", "a") { $0.removeEvent("candy.accounted", of: "a") },
        Flaw("a missing loyalty.awarded", "lost", "a") { $0.removeEvent("loyalty.awarded", of: "a") },
        Flaw("a missing customer.registered", "lost", "a") { $0.removeEvent("customer.registered", of: "a") },
        Flaw("an event published again with other bytes", "unexpected", "a") { run in
            guard var copy = run.published.first else { return }
            copy.body += Array(" ".utf8)
            run.published.append(copy)
        },
        Flaw("an event with two ids", "duplicated", "a") { run in
            guard var copy = run.published.first else { return }
            copy.messageID = "another"
            run.published.append(copy)
        },
        Flaw("an event that differs from the stored outcome", "unexpected", "b") { run in
            run.removeEvent("booking.rejected", of: "b")
            let stored = run.observed.bookings["b"]
            run.reject("b", 2, age: 30, email: "maria@example.com", .expired)
            run.observed.bookings["b"] = stored
        },
        Flaw("two bookings with the same number", "unexpected", "") { run in
            run.removeEvent("booking.rejected", of: "b")
            run.reject("b", 1, age: 30, email: "maria@example.com", .flightFull)
        },
        Flaw("an event without a request", "unexpected", "x") { run in
            let stored = run.observed.bookings
            run.reject("x", 9, age: 30, email: "maria@example.com", .expired)
            run.observed.bookings = stored
        },
        Flaw("candies for an adult", "unexpected", "c") { run in
            run.publish(
                CandyAccounted(
                    requestID: "c", bookingNumber: 3, destination: "Isla", count: 3, cost: 150_000,
                    confirmedAt: SampleRun.time))
        },
    ]

    private static let counted = [
        Flaw("a booking counted twice", "duplicated", "report") { $0.changeReports { $0["bookings_confirmed"] += 1 } },
        Flaw("a booking not counted", "lost", "report") { $0.changeReports { $0["bookings_confirmed"] -= 1 } },
        Flaw("candies not counted", "lost", "report") { $0.changeReports { $0["candies"] = 0 } },
        Flaw("candies of a cancelled booking", "duplicated", "report") { $0.changeReports { $0["candies"] += 3 } },
        Flaw("a total that is 0.01 too high", "duplicated", "report") {
            $0.changeReports { $0["total_collected"] += 1 }
        },
        Flaw("a cancellation not counted", "lost", "report") { $0.changeReports { $0["bookings_cancelled"] = 0 } },
        Flaw("a wrong count for one day", "lost", "report on 2026-11-18") { run in
            run.observed.reports[.init(days: "2026-11-18"..."2026-11-18")]?["pets"] = 0
        },
        Flaw("a wrong sum for one destination", "unexpected", "report of Isla") { run in
            run.observed.reports[.init("Isla")]?.lines[0].tax += 1
        },
        Flaw("a rejection counted under another reason", "duplicated", "report") {
            $0.changeReports { $0.rejections = ["flight_full": 2] }
        },
        Flaw("a customer counted twice", "duplicated", "report") { $0.observed.reports[.init()]?.customers = 3 },
        Flaw("points counted twice", "duplicated", "juan@example.com") { run in
            run.observed.customers["juan@example.com"]?.points += 521
        },
        Flaw("points of a cancelled booking", "duplicated", "eva@example.com") { run in
            run.observed.customers["eva@example.com"]?.points += 21
        },
        Flaw("a customer with a missing booking", "lost", "juan@example.com") { run in
            run.observed.customers["juan@example.com"]?.bookings = 1
        },
        Flaw("a customer without a confirmed booking", "unexpected", "maria@example.com") { run in
            run.observed.customers["maria@example.com"] = .init(points: 500, bookings: 0)
        },
        Flaw("a seat that is not released", "duplicated", "F") { $0.observed.flights["F"]?.taken = 2 },
        Flaw("a missing seat", "lost", "F") { $0.observed.flights["F"]?.taken = 0 },
        Flaw("a missing flight", "lost", "F") { $0.observed.flights["F"] = nil },
        Flaw("a wrong fare", "unexpected", "Isla") { $0.observed.destinations["Isla"]?.base += 1 },
    ]

    private static let deadLetters = [
        Flaw("a missing dead letter", "lost", "not json") { $0.observed.deadLetters = [] },
        Flaw("a valid message among the dead letters", "bystander", "{\"request_id\": \"a\"") { run in
            let body = run.history.load[0].planned.command.body
            run.observed.deadLetters.append(.init(body))
        },
        Flaw("a dead letter stored twice", "duplicated", "not json") { run in
            run.observed.deadLetters.append(.init(SampleRun.unreadableBody))
        },
        Flaw("an unknown dead letter", "bystander", "?") { $0.observed.deadLetters.append(.init([63])) },
        Flaw("a command with a reply among the dead letters", "bystander", "{\"destination\"") { run in
            let change = DestinationChange("Isla", Fare(base: -1, tax: 0, petTax: 0))
            var entry = SampleRun.entry(.refused, .set(change))
            (entry.planned.wantsReply, entry.reply) = (true, .refused("invalid_request"))
            run.history.load.append(entry)
            run.observed.deadLetters.append(.init(change.body))
        },
    ]
}
