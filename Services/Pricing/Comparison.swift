import CarameloContract

extension PricingTask {
    /// The reply to `tariff.comparison`.
    var preview: TariffPreview {
        let proposed = proposed ?? tariff
        let (oldBook, newBook) = (RuleBook(tariff), RuleBook(proposed))
        var preview = TariffPreview(revision: tariff.revision, unusedRules: [])
        var changes: [TariffPreview.Change] = []
        var used: Set<Int> = []
        for basis in flights {
            let rules = newBook.rules(for: basis)
            rules.insertUsedRules(into: &used, from: now)
            let comparison = Comparison(oldBook.rules(for: basis), with: rules, from: now)
            if let change = comparison.largest { changes.append(change) }
            if basis.flightID == nil {
                if comparison.differs { preview.changedDestinations += 1 }
            } else if comparison.differs || !basis.flight.destination.hasPrefix(Contract.testPrefix) {
                preview.flights += 1
                if comparison.differs { preview.changed += 1 }
            }
        }
        preview.rank(changes)
        preview.unusedRules = proposed.rules.indices.filter { !used.contains($0) }.map { proposed.rules[$0].name }
        preview.next = next
        return preview
    }
}

/// Compares a flight's prices under two tariffs, at each present and future step of either tariff.
private struct Comparison {
    /// Whether any amount or the promotion differs at any step.
    private(set) var differs = false
    /// The earliest step at which the price differs most; nil if it differs nowhere.
    private(set) var largest: TariffPreview.Change?

    init(_ old: FlightRules, with new: FlightRules, from now: Timestamp) {
        var largestSize = 0.0
        for time in [now] + Set(old.changes(after: now) + new.changes(after: now)).sorted() {
            let (oldSteps, newSteps) = (old.steps(at: time), new.steps(at: time))
            for load in (oldSteps + newSteps).map(\.loadAbove).sorted(by: { $0 ?? -1 < $1 ?? -1 }) {
                // With 100 seats, a step for a load above n % begins with seat n + 1.
                let seat = load.map { $0 + 1 } ?? 0
                guard let before = oldSteps.step(atLoad: seat, of: 100),
                    let after = newSteps.step(atLoad: seat, of: 100)
                else { continue }
                if !differs { differs = before.fare != after.fare }
                let size = TariffPreview.Change.size(from: before.total, to: after.total)
                guard size > largestSize else { continue }
                largestSize = size
                largest = TariffPreview.Change(
                    new.basis, from: time == now ? nil : time, loadAbove: load, before: before.total,
                    after: after.total)
            }
        }
    }
}
