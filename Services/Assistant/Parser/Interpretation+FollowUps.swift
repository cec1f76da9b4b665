/// Questions that go on from the one before: `¿y sin mascota?`, `and how many pets?`
extension Interpretation {
    /// This question, completed by an earlier one if it needs that.
    func following(_ earlier: Interpretation) -> Interpretation {
        let isFragment = reading.terms.allSatisfy { $0.slot != nil }
        // `How much is it with a pet?` lacks the place, and doesn't ask for all places.
        let lacksPlace = reading.places.isEmpty && !reading.has(.destinations, .place, .cheapest, .dearest)
        let isAboutAll = if case .destinations = request { lacksPlace } else { false }
        let isOpen = request == nil && (isFragment || !reading.terms.contains(where: \.isUnknown) && lacksPlace)
        guard reading.marks.contains(.followUp) || isOpen || isAboutAll else { return self }

        let replaced = Set(reading.terms.compactMap(\.slot))
        let kept = earlier.reading.terms.filter { term in
            if keepsOrigin(term, of: earlier) { return true }
            // A new place also replaces one that was unknown.
            let slot = term.isUnknown && term.link == .to ? .place : term.slot
            return slot.map { !replaced.contains($0) } ?? true
        }
        let same = joined(to: kept, marks: earlier.reading.marks)
        if isFragment { return same.request == nil && request != nil ? self : same }
        // A question with a subject of its own keeps the circumstances only.
        let hasQuantity = reading.has(.number, .amount)
        let circumstances = kept.filter { [.place, .period, .id, .group].contains($0.slot) }
        let quantity = kept.filter { $0.isAbout(.number) && !hasQuantity }
        var candidates = [
            joined(to: quantity + circumstances, marks: earlier.reading.marks.intersection([.past, .we])),
            joined(to: circumstances, marks: []), joined(to: kept.filter { $0.slot == .place }, marks: []),
        ]
        if case .price = earlier.request { candidates.insert(same, at: 0) }
        return candidates.first { $0.request != nil } ?? self
    }

    /// `and to Leticia?` replaces the destination of a price, but not the origin.
    private func keepsOrigin(_ term: Term, of earlier: Interpretation) -> Bool {
        guard case .price = earlier.request, let origin = term.place, term.link == .from else { return false }
        return !reading.terms.contains { $0.place == origin || $0.place != nil && $0.link == .from }
    }

    private func joined(to earlier: [Term], marks: Set<Reading.Mark>) -> Interpretation {
        var both = reading
        both.terms[0].isJoined = false
        both.terms = earlier + both.terms
        both.marks.formUnion(marks)
        return Interpretation(both)
    }
}

extension Term {
    /// A part of a question that a follow-up can replace.
    fileprivate enum Slot { case place, period, id, pet, promotion, party, group }

    fileprivate var slot: Slot? {
        switch value {
        case .place: return .place
        case .period: return .period
        case .id, .email: return .id
        case .number: return .party
        case nil: break
        }
        if isAbout(.pet) { return .pet }
        if isAbout(.promotion) { return .promotion }
        if isAbout(.speaker)
            || isAbout(.people, .adults, .children, .ticket) && count != nil && (count != 1 || !isAbout(.ticket))
        {
            return .party
        }
        return link == .per && isAbout(.day, .week, .month, .destinations) ? .group : nil
    }
}
