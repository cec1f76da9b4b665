import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite(
    "The ledger in the CLI and on the pages", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct LedgerExportTests {
    private func page(_ system: TestSystem, _ path: String) async throws -> TestHTTPResponse {
        try await system.replicas(of: "stats")[0].page(path, headers: ["Accept-Language": "en"])
    }

    private func lines(_ text: String) -> [String] { text.split(whereSeparator: \.isNewline).map(String.init) }

    @Test("has the same rows in both, across several replies, and the same totals as PostgreSQL")
    func export() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "stats"], environment: ServiceProcess.pageLogin) {
            system in
            let count = 600
            try await system.load("a", count, isMixed: false)
            try await system.waitUntilSettled(count)
            try await system.command("cancel a-1")

            let rows = lines(try await system.command("sales --output -"))
            let refund = try #require(rows.last)
            #expect(rows.count == count + 2)
            #expect(refund.contains(/,-250000.00,0.00,-12500.00,0.00,-262500.00,cancellation,,,[^,]+$/), "\(refund)")
            #expect(lines(try await page(system, "/ledger?file=csv").body).dropFirst() == rows.dropFirst())
            #expect(lines(try await system.command("sales --json")).count > 1)
            #expect(try await system.command("sales").contains(/Sales +600\nRefunds +1\n/))

            let total = try await system.expectedReport().totalCollected
            #expect(try await system.command("sales --by route --json").contains(#""total_price":\#(total)"#))
            #expect(try await page(system, "/revenue?file=csv").body.contains(",1,262500.00,\(total / 100).00"))
            #expect(try await !page(system, "/ledger?file=csv&destination=Cartagena").body.contains("San Andrés"))
            #expect(try await system.command("sales --from 2020-01-01 --to 2020-01-31") == "No sales or refunds.\n")
            try await system.command("sales --from soon --to 2020-01-31", status: 1)
            #expect(try await page(system, "/ledger?file=pdf").status == 400)
            // Send more requests than the page allows concurrently, to check that each request releases its slot.
            for _ in 0..<5 { #expect(try await page(system, "/ledger?file=xlsx&from=2020-01-01").status == 200) }

            system.replicas(of: "booking-intake")[0].signal(SIGKILL)
            let file = "\(TestEnvironment.folder)/\(system.name).csv"
            #expect(try await system.command("sales --timeout 2 --output", file, status: 2).contains("not written"))
            #expect(!FileManager.default.fileExists(atPath: file))
            async let revenue = page(system, "/revenue")
            for response in try await [page(system, "/ledger?file=csv"), revenue] {
                #expect(response.status == 503 && response.body.contains("booking-intake does not reply"))
            }
            #expect(try await page(system, "/").body.contains("/ledger?time=month&amp;file=xlsx"))
        }
    }

    @Test("shows a publisher only its own rows")
    func publisher() async throws {
        try await TestSystem.with(["booking-intake", "pricing"], hasBrokerUsers: false) { system in
            let (name, url) = try await system.addPublisher("shop")
            let passenger = "--name Ana --age 30 --email ana@example.com --destination Cali"
            try await system.command("request --id own \(passenger)", as: url)
            try await system.command("request --id other \(passenger)")
            for output in [
                try await system.command("sales --output -", as: url),
                try await system.command("sales --output - --publisher \(name)"),
            ] {
                #expect(output.contains(",own,") && !output.contains(",other,"), "\(output)")
            }
            #expect(lines(try await system.command("sales --by publisher --output -")).count == 4)
            // A publisher's command sums the rows itself, whereas an operator's command lets booking-intake do that.
            for options in ["--by route", "--by publisher --json"] {
                let own = try await system.command("sales \(options) --publisher \(name)", as: url)
                #expect(try await system.command("sales \(options) --publisher \(name)") == own)
            }
        }
    }

    @Test("reflects an exchange on the booking and flight pages")
    func exchange() async throws {
        try await TestSystem.with(
            ["booking-intake", "pricing", "stats", "dead-letter"], environment: ServiceProcess.pageLogin
        ) { system in
            for (day, fare) in [(1, 9_000_000), (2, 12_000_000)] {
                let flight = """
                    {"flight_id": "F\(day)", "origin": "<b>", "destination": "San Andrés", "seats": 9,
                     "departs_at": "2099-01-0\(day)T14:00:00Z", "base_fare": \(fare), "tax": 0}
                    """
                #expect(try await system.ask("flight.schedule", flight) == .done)
            }
            var request = SampleRequest()
            request.id = "old"
            request.more = #", "flight_id": "F1""#
            #expect(try await system.book(request).status == .confirmed)
            request.id = "new"
            request.more = #", "flight_id": "F2", "replaces": "old""#
            let exchange = Array(#"{"requests": ["#.utf8) + request.body + Array("]}".utf8)
            _ = try await system.client.ask("trip.exchange", exchange, timeout: .hang)
            try await system.waitUntilSettled(2)

            let old = try await page(system, "/booking?id=old").body
            #expect(old.contains(#"replaced by <a href="/booking?id=new">"#) && old.contains("<dt>Replaced by"))
            #expect(old.contains(#"replaces <a href="/booking?id=old">"#) && !old.contains("<b>"))
            #expect(old.contains("Trip total</dt><dd>$120,000 COP") && old.contains("Exchanged</dt><dd>$90,000 COP"))
            #expect(try await page(system, "/flights?id=F1").body.contains("Value still booked</dt><dd>$0 COP"))
            #expect(try await page(system, "/flights?id=F2").body.contains("Value still booked</dt><dd>$120,000 COP"))
            #expect(try await page(system, "/revenue").body.contains("&lt;b&gt; → San Andrés"))
        }
    }
}
