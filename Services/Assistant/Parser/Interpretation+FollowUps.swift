/// Resolves follow-up questions, such as `¿y sin mascota?` and `and how many pets?`.
extension Interpretation {
    /// Returns this interpretation, completed with terms of the earlier question if this question is a follow-up.
    func following(_ earlier: Interpretation) -> Interpretation {
        let isFragment = question.terms.allSatisfy { $0.slot != nil }
        // `How much is it with a pet?` omits the place. The question does not ask about all destinations.
        let lacksPlace = question.places.isEmpty && !question.has(.destinations, .place, .cheapest, .mostExpensive)
        let isAboutAll = if case .destinations = request { lacksPlace } else { false }
        let lacksOnlyPlace = !question.terms.contains(where: \.isUnknown) && lacksPlace
        let isIncomplete = request == nil && (isFragment || lacksOnlyPlace)
        guard question.features.contains(.followUp) || isIncomplete || isAboutAll else { return self }

        let replaced = Set(question.terms.compactMap(\.slot))
        let kept = earlier.question.terms.filter { term in
            if keepsOrigin(term, of: earlier) { return true }
            // A new place also replaces an unrecognized place in the earlier question.
            let slot = term.isUnknown && term.preposition == .to ? .place : term.slot
            return slot.map { !replaced.contains($0) } ?? true
        }
        let merged = joined(to: kept, features: earlier.question.features)
        if isFragment { return merged.request == nil && request != nil ? self : merged }
        // A follow-up with its own subject inherits only the context: the place, period, id and grouping.
        let hasQuantity = question.has(.number, .amount)
        let context = kept.filter { [.place, .period, .id, .group].contains($0.slot) }
        let quantity = kept.filter { $0.isAbout(.number) && !hasQuantity }
        var candidates = [
            joined(to: quantity + context, features: earlier.question.features.intersection([.past, .we])),
            joined(to: context, features: []), joined(to: kept.filter { $0.slot == .place }, features: []),
        ]
        if case .price = earlier.request { candidates.insert(merged, at: 0) }
        return candidates.first { $0.request != nil } ?? self
    }

    /// Whether a term is the origin of an earlier price question and still applies. `and to Leticia?` replaces the
    /// destination, but not the origin.
    private func keepsOrigin(_ term: Term, of earlier: Interpretation) -> Bool {
        guard case .price = earlier.request, let origin = term.place, term.preposition == .from else { return false }
        return !question.terms.contains { $0.place == origin || ($0.place != nil && $0.preposition == .from) }
    }

    private func joined(to earlier: [Term], features: Set<TokenizedQuestion.Feature>) -> Interpretation {
        var combined = question
        combined.terms[0].isJoined = false
        combined.terms = earlier + combined.terms
        combined.features.formUnion(features)
        return Interpretation(combined)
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
        let isSingleTicket = count == 1 && isAbout(.ticket)
        let countsTravellers = isAbout(.people, .adults, .children, .ticket) && count != nil && !isSingleTicket
        if isAbout(.speaker) || countsTravellers { return .party }
        return preposition == .per && isAbout(.day, .week, .month, .destinations) ? .group : nil
    }
}
