/// The reply to `query.report` in a form that the oracle can compute and compare. Amounts are in minor units.
package struct ReportStatistics: Sendable, Equatable {
    /// The statistics of one destination.
    package struct Line: Sendable, Equatable {
        package var destination: String
        package var bookings: Int
        /// The sum of the prices.
        package var collected: Int
        package var tax: Int

        package init(_ destination: String, bookings: Int = 0, collected: Int = 0, tax: Int = 0) {
            self.destination = destination
            self.bookings = bookings
            self.collected = collected
            self.tax = tax
        }
    }

    /// The counts and sums, by their names in the message. The message's `candies` object appears as `candies` (the
    /// count) and `candy_cost`.
    package var counts: [String: Int]
    /// `customers`; nil in a filtered report.
    package var customers: Int?
    /// `preferred_destination`
    package var preferred: String?
    /// The destinations that have bookings, in the contract's order.
    package var lines: [Line]
    /// The number of rejections by reason. Those that were counted without a reason have the reason `unknown`.
    package var rejections: [String: Int] = [:]

    /// The keys of ``counts``.
    package static let names = [
        "bookings_confirmed", "bookings_rejected", "bookings_cancelled", "total_collected", "tax_collected",
        "discounts", "pets", "infants", "promotions", "candies", "candy_cost", "loyalty_points",
    ]

    package init(counts: [String: Int], customers: Int? = nil, preferred: String? = nil, lines: [Line] = []) {
        self.counts = counts
        self.customers = customers
        self.preferred = preferred
        self.lines = lines
    }

    /// A count by its name.
    package subscript(_ name: String) -> Int {
        get { counts[name, default: 0] }
        set { counts[name] = newValue }
    }

    /// Lists the differences from the correct statistics.
    /// - Parameter subject: the report's name in the differences.
    package func differences(from correct: ReportStatistics, subject: String = "report") -> [Difference] {
        var found: [Difference] = []
        for name in Self.names where self[name] != correct[name] {
            let count = self[name]
            let expected = correct[name]
            found.append(Difference(subject, "\(name): \(count), not \(expected)", .of(count, insteadOf: expected)))
        }
        if customers != correct.customers {
            let count = customers ?? 0
            let expected = correct.customers ?? 0
            found.append(Difference(subject, "customers: \(count), not \(expected)", .of(count, insteadOf: expected)))
        }
        if preferred != correct.preferred {
            found.append(Difference(subject, "preferred: \(preferred ?? "none"), not \(correct.preferred ?? "none")"))
        }
        if lines != correct.lines { found.append(Difference(subject, "destinations: \(lines), not \(correct.lines)")) }
        for (reason, count) in rejections where reason != "unknown" && count > correct.rejections[reason, default: 0] {
            found.append(
                Difference(subject, "\(count) rejections for \(reason), in \(correct.rejections)", .duplicated))
        }
        return found
    }
}

// MARK: Reports taken while bookings are in progress

extension ReportStatistics {
    /// Lists the inconsistencies that a report must never show, even while bookings are in progress: negative values,
    /// and events that are only partly counted.
    /// - Parameter fare: the fare of the report's only destination, if it never changed. The sums then follow exactly
    ///   from the counts.
    package func contradictions(_ rules: Rules, fare: Fare? = nil) -> [String] {
        var problems = Self.names.filter { self[$0] < 0 }.map { "\($0) is \(self[$0])" }
        func expectEqual(_ name: String, _ expected: Int, _ explanation: String) {
            if self[name] != expected { problems.append("\(name) is \(self[name]), not \(expected) \(explanation)") }
        }
        func expectAtMost(_ name: String, _ limit: Int, _ explanation: String) {
            if self[name] > limit { problems.append("\(name) is \(self[name]), more than \(limit) \(explanation)") }
        }
        for line in lines where line.bookings < 0 || line.collected < 0 || line.tax < 0 { problems.append("\(line)") }
        expectEqual("bookings_confirmed", lines.reduce(0) { $0 + $1.bookings }, "as in the destinations")
        expectEqual("total_collected", lines.reduce(0) { $0 + $1.collected }, "as in the destinations")
        expectEqual("tax_collected", lines.reduce(0) { $0 + $1.tax }, "as in the destinations")
        if !rejections.isEmpty { expectEqual("bookings_rejected", rejections.values.reduce(0, +), "as in the reasons") }
        for name in ["pets", "infants", "promotions"] { expectAtMost(name, self["bookings_confirmed"], "bookings") }
        // Candies are counted after their booking, so some may be missing for a while.
        if rules.candyMaximumAge == rules.infantsBelow {
            expectAtMost("candies", self["infants"] * rules.candiesPerChild, "for the infants")
        }
        expectEqual("candy_cost", self["candies"] * rules.candyCost, "for the candies")
        if let preferred, preferred != lines.first?.destination { problems.append("preferred is \(preferred)") }
        if let customers, customers < 0 { problems.append("customers is \(customers)") }
        if let fare {
            let bookings = self["bookings_confirmed"]
            let discount = fare.amounts(hasPet: false, hasPromotion: true).discount
            expectEqual("discounts", self["promotions"] * discount, "for the promotions")
            expectEqual("tax_collected", bookings * fare.tax + self["pets"] * fare.petTax, "for the bookings and pets")
            expectEqual(
                "total_collected", bookings * fare.base - self["discounts"] + self["tax_collected"], "by the fare")
        }
        return problems
    }

    /// Lists the counts that can only grow, but are lower in a later report.
    package func contradictions(later: ReportStatistics) -> [String] {
        func decrease(_ name: String, _ count: (ReportStatistics) -> Int) -> String? {
            count(later) < count(self) ? "\(name) went from \(count(self)) to \(count(later))" : nil
        }
        return [
            decrease("bookings_rejected") { $0["bookings_rejected"] },
            decrease("bookings_cancelled") { $0["bookings_cancelled"] },
            decrease("bookings_confirmed and cancelled") { $0["bookings_confirmed"] + $0["bookings_cancelled"] },
            decrease("customers") { $0.customers ?? 0 },
        ].compactMap(\.self)
    }
}
