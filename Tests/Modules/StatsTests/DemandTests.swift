import CarameloContract
import CarameloLanguages
import CarameloSupport
import Foundation
import Testing

@testable import CarameloStats

@Suite("Forecasts") struct DemandTests {
    private static let fixtures = projectFile("Tests/Fixtures/Forecast")

    private struct Vectors: Decodable { let vectors: [Vector] }

    private struct Vector: Decodable {
        let name: String
        let days: Int
        let history: [Double?]
        let expected: [[Double]]
    }

    @Test("match the reference vectors, including histories with unknown days")
    func vectors() throws {
        let data = try Data(contentsOf: Self.fixtures.appending(path: "vectors.json"))
        for vector in try JSONDecoder().decode(Vectors.self, from: data).vectors {
            let daily = Demand(history: vector.history.map { $0 ?? .nan }, days: vector.days).daily
            #expect(daily.count == vector.days, "\(vector.name)")
            for (range, expected) in zip(daily, vector.expected) {
                let found = [
                    range.expected, range.low, range.high, range.widest.lowerBound, range.widest.upperBound,
                ]
                let isClose = zip(found, expected).allSatisfy { abs($0 - $1) <= 0.00001 * max(1, $1) }
                #expect(isClose, "\(vector.name): \(found), not \(expected)")
            }
        }
    }

    /// The columns of a file, oldest day first.
    private func series(_ file: String) throws -> [[Double]] {
        let text = try String(contentsOf: Self.fixtures.appending(path: file), encoding: .utf8)
        let rows = text.split(separator: "\n").dropFirst().map { row in
            row.split(separator: ",", omittingEmptySubsequences: false).dropFirst().map { Double($0) ?? .nan }
        }
        return rows[0].indices.map { column in rows.map { $0[column] } }
    }

    /// The days between two forecasts of a series. Forecasting every day would take too long.
    private static let step = ProcessInfo.processInfo.environment["CARAMELO_TEST_ALL"] == nil ? 135 : 45

    @Test(
        "of four weeks are better than repeating the four weeks before, and four of five are within their bounds",
        arguments: ["hotel_bookings_2015_2017.csv", "seattle_flights_2014_2015.csv"])
    func expensiveAccuracy(file: String) throws {
        var error = 0.0
        var naive = 0.0
        var inside = 0
        var count = 0
        for series in try series(file) {
            for today in stride(from: 200, through: series.count - 28, by: Self.step) {
                let history = Array(series[..<today])
                let real = series[today..<today + 28].reduce(0, +)
                guard !real.isNaN, history.suffix(28).contains(where: { $0 > 0 }) else { continue }
                let total = Demand(history: history, days: 28).total
                error += abs(total.expected - real)
                naive += abs(history.suffix(28).reduce(0, +) - real)
                inside += total.low - 0.5...total.high + 0.5 ~= real ? 1 : 0
                count += 1
            }
        }
        #expect(error < naive)
        #expect(0.72...0.9 ~= Double(inside) / Double(count), "\(inside) of \(count)")
    }

    @Test("treat a pause in sales as unknown days, but not a weekday that never has bookings")
    func pauses() {
        var counts = DailyCounts()
        let days = (0..<200).map { $0 % 7 == 3 ? 0.0 : 20 } + Array(repeating: 0, count: 9)
        counts.histories = [("Cali", days), ("Leticia", days.suffix(100).map { $0 / 2 })]
        #expect(counts.pauses.count == 8 && counts.pauses.allSatisfy { $0 <= 9 })
        counts.markUnknown(counts.pauses)
        let demand = Demand(history: counts.sum, days: 28)
        #expect((600...800).contains(demand.total.expected), "\(demand.total)")
        #expect(FareAdvice(Demand(history: counts.histories[0].counts, days: FareAdvice.days)).kind == .keep)
    }

    @Test("of many destinations come in pages that fit a message, each destination once")
    func pages() {
        let lines = (0..<1_000).map { "\($0)" + String(repeating: "\u{1}", count: 100) }
        var found: [String] = []
        var next: String? = ""
        while let after = next {
            let (page, following) = Forecasts.page(lines, after: after, size: Page.size)
            #expect(!page.isEmpty && JSON.encode(page).count < 50_000)
            found += page
            next = following
        }
        #expect(found == lines)
    }

    @Test("advise a higher fare for high demand, a promotion for low demand, and otherwise no change")
    func advice() {
        func advice(_ counts: (Int) -> Double, days: Int = 300) -> FareAdvice {
            FareAdvice(Demand(history: (0..<days).map(counts), days: FareAdvice.days))
        }
        let rising = advice { Double($0 / 10) }
        #expect(rising.kind == .raise)
        #expect(rising.trackRecord.times > 0 && rising.trackRecord.right == rising.trackRecord.times)
        #expect(
            rising.explanation(in: .english).contains("more than the usual")
                && rising.explanation(in: .spanish).hasSuffix("veces."))
        #expect(advice { Double(60 - $0 / 10) }.kind == .promotion)
        #expect(advice { Double(20 + $0 % 7) }.kind == .keep)
        #expect(
            advice({ Double($0) }, days: 55).explanation(in: .english)
                == "There are only 55 days of history; advice needs 56.")
        #expect(
            advice({ Double($0) }, days: 1).explanation(in: .english)
                == "There is only 1 day of history; advice needs 56.")
    }
}
