extension PhaseChecker {
    /// Checks the replies and views of a trip, and the bookings that are stored at the end.
    mutating func checkTrip(_ trip: Trip) {
        var state = TripState(of: trip)
        // The views before the first command and after each command.
        var views = [state.view]
        var errors: [Difference] = []
        for round in trip.rounds {
            let first = views.count - 1
            for (index, link) in round.links.enumerated() {
                let expected = state.apply(link)
                views.append(state.view)
                for (id, flight) in state.flights { schedules[id, default: []].insert(flight) }
                guard let reply = round.replies[index], !round.allows(reply, insteadOf: expected) else { continue }
                let body = String(decoding: link.command.body, as: UTF8.self)
                errors.append(Difference(trip.id, "answered \(reply) instead of \(expected) to \(body)"))
            }
            let wrongViews = [(round.during, first), (round.after, views.count - 1)].compactMap { view, earliest in
                view.flatMap { compare($0, "query.trip", of: trip, with: views, from: earliest) }
            }
            errors += wrongViews.prefix(1)
            // Later rounds would only repeat the error.
            if !errors.isEmpty { break }
        }
        let final = trip.finalState
        if errors.isEmpty {
            let stored = storedView(like: final.view, rejected: final.rejected)
            errors += [compare(stored, "the database", of: trip, with: views, from: views.count - 1)].compactMap(\.self)
        }
        for error in errors { report(error.subject, error.problem, error.kind) }
        if errors.isEmpty { checkPublishedChanges(final) }
        adopt(final, of: trip)
    }

    /// Compares a view with the states of a trip.
    /// - Parameter earliest: the index of the first state that the view may show.
    private func compare(
        _ view: TripView, _ source: String, of trip: Trip, with states: [TripView], from earliest: Int
    ) -> Difference? {
        if states[earliest...].contains(where: view.shows) { return nil }
        let problem = "\(source) has \(view), instead of \(states[states.count - 1])"
        return Difference(trip.id, problem, states.contains(where: view.shows) ? .lost : .partial)
    }

    /// Builds a view from the stored bookings. Outcomes have no links between bookings, so `expected` provides those.
    private func storedView(like expected: TripView, rejected: [String]) -> TripView {
        var view = expected
        for id in expected.members.keys + rejected {
            guard let outcomes = phase.outcomes[id], outcomes.decided?.status == .confirmed else {
                view.members[id] = nil
                continue
            }
            view.members[id] = .init(
                outcomes.cancelled == nil ? .confirmed : .cancelled, phase.traces[id]?.details ?? Details(),
                replaces: expected.members[id]?.replaces, replacedBy: expected.members[id]?.replacedBy)
        }
        return view
    }

    /// Checks the `booking.changed` events of a trip. Events that repeat the previous details are ignored, because a
    /// new departure time is also published as a change.
    private mutating func checkPublishedChanges(_ state: TripState) {
        for (id, versions) in state.versions {
            guard let changes = phase.traces[id]?.changes else { continue }
            let published = zip(versions.prefix(1) + changes, changes).filter { $0 != $1 }.map(\.1)
            let expected = Array(versions.dropFirst())
            if published == expected { continue }
            let kind =
                published.count == expected.count
                ? .misordered : Difference.Kind.of(published.count, insteadOf: expected.count)
            report(id, "was announced as \(published), instead of \(expected)", kind)
        }
    }

    /// Checks the prices and the reasons for rejections, and adds the trip to the oracle. The stored state is adopted,
    /// so that one error is not reported again for every statistic.
    private mutating func adopt(_ state: TripState, of trip: Trip) {
        after.flights.merge(state.flights) { $1 }
        after.cancelledFlights.formUnion(state.cancelledFlights)
        for (id, flight) in state.flights { schedules[id, default: []].insert(flight) }
        for requests in state.sales {
            let group = SentGroup(id: trip.id, requests)
            checkGroup([(group, IssuedCommand(.group(group)))], of: trip.id)
            for id in requests.map(\.id) where after.bookings[id]?.isLive == true {
                if let details = phase.traces[id]?.details { after.bookings[id]?.correct(to: details) }
                after.bookings[id]?.isCancelled = phase.outcomes[id]?.cancelled != nil
                let hasLostSeat = state.lostSeats.contains(id)
                after.bookings[id]?.isFlightCancelled = hasLostSeat
                after.bookings[id]?.isExchanged = !hasLostSeat && state.view.members[id]?.replacedBy != nil
            }
        }
    }
}

extension Trip.Round {
    /// The reply to a duplicate can differ from the first reply, but must agree on whether the command took effect.
    fileprivate func allows(_ reply: Reply, insteadOf expected: Set<Reply>) -> Bool {
        if expected.contains(reply) { return true }
        switch reply {
        // The outcome of a single request is compared separately.
        case .outcome, .pending: return expected == [.done]
        case .done: return false
        case .repeated: return isDisturbed && expected == [.done]
        case .superseded: return isDisturbed
        case .refused(let code):
            return isDisturbed && code != "not_found" && expected.isDisjoint(with: [.done, .repeated])
        }
    }
}
