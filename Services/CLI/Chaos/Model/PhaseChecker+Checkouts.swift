extension PhaseChecker {
    /// Checks the rules for holds and firm prices. The requests of the checkouts have already been checked like all
    /// other requests.
    mutating func checkCheckouts() {
        var byFlight: [String: [Checkout]] = [:]
        for checkout in phase.checkouts {
            let booked = checkout.purchase?.requests.compactMap(\.flight) ?? []
            for flight in Set(booked).union((checkout.hold?.seats ?? [:]).keys) {
                byFlight[flight, default: []].append(checkout)
            }
        }
        var flights: [String: Occupancy] = [:]
        for (flight, checkouts) in byFlight {
            let occupancy = Occupancy(of: flight, checkouts, after)
            flights[flight] = occupancy
            if occupancy.certainPeak > occupancy.seats {
                report(flight, "\(occupancy.certainPeak) of \(occupancy.seats) seats were sold or held", .oversold)
            }
        }
        for checkout in phase.checkouts {
            if let hold = checkout.hold { checkHold(hold, of: checkout.id, flights) }
            guard let purchase = checkout.purchase else { continue }
            checkPurchase(purchase, flights)
            if checkout.isGuaranteed, let fares = checkout.hold?.reply.fares { checkPurchase(purchase, atHeld: fares) }
        }
    }

    private mutating func checkHold(_ hold: Checkout.Hold, of id: String, _ flights: [String: Occupancy]) {
        for reply in hold.repliesToDuplicates where reply != hold.reply {
            report(id, "the hold was answered \(hold.reply), but its duplicate \(reply)", .duplicated)
        }
        switch hold.reply {
        case .granted(let seats, let fares, _):
            if seats != hold.seats { report(id, "holds \(seats) instead of \(hold.seats)") }
            for (flight, fare) in fares where !faresInForce(on: flight).contains(fare) {
                report(id, "holds \(fare), which was never the fare of \(flight)", .mispriced)
            }
        case .refused("flight_full"):
            if hold.seats.allSatisfy({ flights[$0.key]?.hasRoom(for: $0.value, throughout: hold.period) == true }) {
                report(id, "the hold was refused as flight_full, although \(hold.seats) were free", .blocked)
            }
        // The limit is a setting, and holds accumulate while their purchases wait in a backlog.
        case .refused("too_many_holds"): break
        case .refused(let code): report(id, "the hold was refused as \(code)")
        }
    }

    private func faresInForce(on flight: String) -> [Fare] {
        schedulesInForce(flight).compactMap(\.self).flatMap { schedule in
            faresInForce(schedule.destination).compactMap(\.self).map(schedule.fare)
        }
    }

    private mutating func checkPurchase(_ purchase: Checkout.Purchase, _ flights: [String: Occupancy]) {
        for request in purchase.requests {
            guard let outcome = after.bookings[request.id]?.decided, let flight = request.flight else { continue }
            if let total = outcome.amounts?.total, let expected = request.expectedTotal, total != expected {
                report(request.id, "was confirmed at \(total), but expected \(expected)", .mispriced)
            }
            let wanted = purchase.requests.count { $0.flight == flight }
            if outcome.reason == "flight_full",
                flights[flight]?.hasRoom(for: wanted, throughout: purchase.period) == true
            {
                report(request.id, "was rejected as flight_full, although \(flight) had enough free seats", .blocked)
            }
        }
    }

    /// Checks a purchase with a valid hold. It may be rejected only if a request expects a price other than the held
    /// price.
    private mutating func checkPurchase(_ purchase: Checkout.Purchase, atHeld fares: [String: Fare]) {
        let held = purchase.requests.map { request in request.flight.flatMap { fares[$0] }.map(request.amounts) }
        let withWrongPrice = zip(purchase.requests, held).filter { request, amounts in
            request.expectedTotal != nil && request.expectedTotal != amounts?.total
        }.map(\.0)
        for (request, amounts) in zip(purchase.requests, held) {
            guard let outcome = after.bookings[request.id]?.decided, let amounts else { continue }
            let isHonoured =
                if withWrongPrice.isEmpty {
                    outcome.amounts == amounts
                } else if withWrongPrice.contains(request) {
                    outcome.currentTotal == amounts.total
                } else {
                    outcome.reason == "group"
                }
            if !isHonoured {
                report(request.id, "had a valid hold at \(amounts.total), but became \(outcome)", .dishonoured)
            }
        }
    }
}
