extension PhaseChecker {
    /// Checks the replies to `tariff.set`, and the price of every hold and booking under these tariffs.
    mutating func checkTariffSales(_ sales: TariffSales) {
        // After one wrong revision, all later revisions are wrong too.
        if let (expected, reply) = zip(1..., sales.replies).first(where: { $0 != $1 }) {
            let problem = reply.map { "was stored as revision \($0)" } ?? "was refused"
            report("tariff \(expected)", problem, reply.map { .of($0, insteadOf: expected) } ?? .unexpected)
        }
        for step in sales.steps {
            // The limit on holds is a setting.
            guard case .hold(let id, _) = step.action, let code = step.refusal, code != "too_many_holds" else {
                continue
            }
            report(id, "the hold was refused as \(code)")
        }
        for (step, prices) in sales.expectations {
            if case .hold(let id, _) = step.action { checkPrice(step.held, of: id, at: step, allowed: prices) }
            for request in step.action.requests { checkRequest(request, at: step, prices: prices) }
            let charged = step.action.requests.compactMap { after.bookings[$0.id]?.decided.amounts?.base }
            if Set(charged).count > 1 {
                report(step.action.requests[0].id, "is in a group with the fares \(charged)", .offTariff)
            }
        }
    }

    /// Checks the outcome of a request, and adds the booking to the oracle.
    private mutating func checkRequest(_ request: SentRequest, at step: TariffSales.Step, prices: Set<Amounts>?) {
        guard let outcome = phase.outcomes[request.id]?.decided else {
            return report(request.id, "has no outcome", .lost)
        }
        let contents = Contents(request)
        after.bookings[request.id] = makeBooking(contents, outcome)
        // After its hold has expired, a request may be rejected.
        if prices == nil, outcome.status == .rejected { return }
        guard let amounts = outcome.amounts, contents.isEchoed(by: outcome),
            Decision.booked(amounts, wantsSeat: false).allows(outcome, before.rules)
        else { return report(request.id, "became \(outcome), although its flight was on sale and had room") }
        let allowed = prices?.map { price in
            Amounts(
                base: price.base, discount: contents.hasPromotion == true ? price.discount : 0, tax: price.tax,
                petTax: contents.hasPet == true ? price.petTax : 0)
        }
        checkPrice(amounts, of: request.id, at: step, allowed: allowed.map(Set.init))
    }

    private mutating func checkPrice(
        _ price: Amounts?, of id: String, at step: TariffSales.Step, allowed: Set<Amounts>?
    ) {
        guard let price, let allowed, !allowed.contains(price) else { return }
        report(id, "costs \(price) under the tariffs \(step.revisions); allowed: \(allowed)", .offTariff)
    }
}
