import CarameloModel
import Testing

@Suite("Oracle: reports")
struct ReportStatisticsTests {
    private var whole: ReportStatistics {
        ReportStatistics(
            counts: [
                "bookings_confirmed": 3, "total_collected": 110, "tax_collected": 6, "pets": 1, "infants": 1,
                "promotions": 1, "discounts": 1, "candies": 3, "candy_cost": 150_000,
            ], customers: 2, preferred: "B",
            lines: [
                ReportStatistics.Line("B", bookings: 2, collected: 90, tax: 4),
                ReportStatistics.Line("A", bookings: 1, collected: 20, tax: 2),
            ])
    }

    @Test("a consistent report has no contradiction")
    func consistent() { #expect(whole.contradictions(Rules()) == []) }

    @Test("a report with only a part of an event has a contradiction")
    func torn() {
        let changes: [(inout ReportStatistics) -> Void] = [
            { $0["bookings_confirmed"] = 2 }, { $0["total_collected"] = 90 }, { $0["tax_collected"] = 7 },
            { $0["pets"] = 4 }, { $0["infants"] = 0 }, { $0["candies"] = 6 }, { $0["discounts"] = -1 },
            { $0.lines[0].bookings = 1 }, { $0.preferred = "A" }, { $0.rejections = ["expired": 1] },
        ]
        for change in changes {
            var statistics = whole
            change(&statistics)
            #expect(statistics.contradictions(Rules()) != [])
        }
    }

    @Test("the sums follow from the counts for a destination whose fare never changed")
    func oneDestination() {
        let fare = Fare(base: 100, tax: 7, petTax: 30)
        var statistics = ReportStatistics(
            counts: [
                "bookings_confirmed": 3, "pets": 1, "promotions": 2, "discounts": 20, "tax_collected": 51,
                "total_collected": 331,
            ], lines: [ReportStatistics.Line("A", bookings: 3, collected: 331, tax: 51)])
        #expect(statistics.contradictions(Rules(), fare: fare) == [])
        statistics["discounts"] = 10
        #expect(statistics.contradictions(Rules(), fare: fare).count == 2)
    }

    @Test("counts that can only grow must not shrink")
    func later() {
        var later = whole
        later["bookings_confirmed"] = 2
        #expect(whole.contradictions(later: later).count == 1)
        later["bookings_cancelled"] = 1
        #expect(whole.contradictions(later: later) == [])
        later.customers = 1
        #expect(whole.contradictions(later: later).count == 1)
    }

    @Test("rejections count for their destination if it is registered")
    func unknownDestinations() {
        var oracle = Oracle()
        for (id, destination, reason) in [
            ("1", "Cartagena", "expired"), ("2", "Nowhere", "expired"), ("3", "Nowhere", "unknown_destination"),
        ] {
            var request = Sample.request(id, ["destination": .text(destination)])
            if reason == "expired" { request.fields["expires_at"] = .text("2020-01-01T00:00:00Z") }
            #expect(oracle.check([(.request(request), nil)], [id: Sample.rejected(request, reason)]).isEmpty)
        }
        #expect(oracle.statistics()["bookings_rejected"] == 3)
        #expect(oracle.statistics().rejections == ["expired": 2, "unknown_destination": 1])
        #expect(oracle.statistics(of: "Cartagena")["bookings_rejected"] == 1)
        #expect(oracle.statistics(of: "Nowhere")["bookings_rejected"] == 0)
    }

    @Test("destinations are sorted by bookings, then by name")
    func order() {
        var oracle = Oracle(destinations: [
            "B": Fare(base: 1, tax: 0, petTax: 0), "A": Fare(base: 1, tax: 0, petTax: 0),
        ])
        for (id, destination) in [("1", "B"), ("2", "A")] {
            let request = Sample.request(id, ["destination": .text(destination), "email": .text("\(id)@b")])
            var outcome = Sample.confirmed(request)
            outcome.amounts = Amounts(base: 1, discount: 0, tax: 0, petTax: 0, total: 1)
            outcome.points = 500
            #expect(oracle.check([(.request(request), nil)], [id: outcome]).isEmpty)
        }
        #expect(oracle.statistics().lines.map(\.destination) == ["A", "B"])
        #expect(oracle.statistics().preferred == "A")
        #expect(oracle.statistics(of: "B").lines.map(\.destination) == ["B"])
        #expect(oracle.statistics(of: "B").customers == nil)
    }
}
