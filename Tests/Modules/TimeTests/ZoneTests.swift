import CarameloContract
import CarameloSupport
import Foundation
import Testing

@testable import CarameloTime

@Suite("Time zones")
struct ZoneTests {
    /// `zdump` prints the last second before each change and the first second after it, as the C library sees them.
    @Test(
        "each zone of the system has the offsets that the C library finds",
        arguments: ["1965,1975", "2024,2042", "2399,2401"])
    func expensiveAllZones(years: String) async throws {
        let table = try String(contentsOfFile: "/usr/share/zoneinfo/zone.tab", encoding: .utf8)
        let zones = table.split(separator: "\n").filter { !$0.hasPrefix("#") }.map {
            String($0.split(separator: "\t")[2])
        }
        let lines = try await run("zdump", ["-V", "-c", years] + zones).output.split(separator: "\n")
        let months = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(separator: " ")
        var wrong: [Substring] = []
        for line in lines {
            let words = line.split(separator: " ")
            let month = try #require(months.firstIndex(of: words[2])) + 1
            let day = Day(year: Int(words[5]) ?? 0, month: month, day: Int(words[3]) ?? 0)
            let time = try #require(day.flatMap { Timestamp("\($0)T\(words[4])Z") })
            let offset = LocalClock.named(String(words[0]))?.offset(at: time)
            if !line.hasSuffix(" gmtoff=\(offset ?? .max)") { wrong.append(line) }
        }
        #expect(lines.count > 300 && wrong.prefix(5) == [])
    }

    @Test("a rule can name days of the year, and daylight saving time can last all year")
    func rules() throws {
        let table = [
            ("<+03>-3<+04>,J60/0,300", "2028-02-29T20:59:59Z", 10_800),
            ("<+03>-3<+04>,J60/0,300", "2028-02-29T21:00:00Z", 14_400),
            ("<+03>-3<+04>,J60/0,300", "2027-02-28T21:00:00Z", 14_400),
            ("<+03>-3<+04>,J60/0,300", "2027-10-27T22:00:00Z", 10_800),
            ("EST5EDT,0/0,J365/25", "2030-01-01T05:00:00Z", -14_400), ("<+0545>-5:45", "2030-01-01T00:00:00Z", 20_700),
        ]
        for (rule, time, offset) in table {
            let second = Int(try #require(Timestamp(time)).unixSeconds)
            #expect(RecurringRule(rule)?.offset(atSecond: second) == offset, "\(rule) at \(time)")
        }
    }

    @Test("only IANA names are accepted, and a truncated zone file is refused")
    func unusable() throws {
        let names = [
            "", "Europe", "Europe/", "Europe//Madrid", "europe/madrid", "localtime", "posix/UTC", "zone.tab",
            "../zoneinfo/UTC", "UTC\0",
        ]
        #expect(names.compactMap(LocalClock.named).map(\.name) == [])
        let bytes = Array(try Data(contentsOf: URL(filePath: "/usr/share/zoneinfo/Europe/Madrid")))
        #expect((0..<bytes.count - 30).allSatisfy { ZoneRules(Array(bytes.prefix($0))) == nil })
        let madrid = try #require(LocalClock.named("Europe/Madrid"))
        #expect([Timestamp.earliest, .latest].map(madrid.offset) == [-884, 3_600])
    }
}
