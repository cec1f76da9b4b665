import CarameloContract
import CarameloTime
import Testing

@testable import CarameloBookings

extension LocalClock {
    static let bogota = LocalClock(name: "America/Bogota") { _ in -5 * 3600 }
    /// With the summer time of 2026.
    static let madrid = LocalClock(name: "Europe/Madrid") { time in
        ("2026-03-29T01"..<"2026-10-25T01").contains(time.description) ? 7200 : 3600
    }
}

@Suite("Times as people type them")
struct TypedTimeTests {
    @Test(
        "are local unless they name an offset",
        arguments: [
            "2026-12-30 14:30", "2026-12-30T14:30", " 2026-12-30  14:30:00 ", "30/12/2026 2:30 p. m.",
            "30 de diciembre de 2026, 2:30 p. m. (UTC−5)", "December 30, 2026, 2:30 PM", "2026-12-30 14:30 UTC−5",
            "2026-12-30T19:30:00Z", "2026-12-30T14:30:00-05:00", "2026-12-30 19:30 UTC", "2026-12-31 01:00 UTC+5:30",
        ])
    func read(text: String) throws {
        #expect(try TypedTime(text, in: .bogota) == .time(#require(Timestamp("2026-12-30T19:30:00Z"))))
    }

    @Test(
        "are refused unless they name exactly one time",
        arguments: [
            ("2026-12-30", "needs a time of day"), ("03/04/2027 10:00", "2027-04-03 or on 2027-03-04"),
            ("30/12/26 10:00", "four digits"), ("2026-03-29 02:30", "does not exist"),
            ("2026-10-25 02:30", #""2026-10-25 02:30 UTC+2" or "2026-10-25 02:30 UTC+1""#),
        ])
    func unclear(text: String, problem: String) {
        let read = TypedTime(text, in: .madrid)
        let said = if case .unclear(let reason) = read { reason } else { "" }
        #expect(said.contains(problem), "\(read)")
    }

    @Test(
        "are unambiguous just before and after a daylight saving change",
        arguments: [
            ("2026-03-29 01:59", "2026-03-29T00:59:00Z"), ("2026-03-29 03:00", "2026-03-29T01:00:00Z"),
            ("2026-10-25 01:59", "2026-10-24T23:59:00Z"), ("2026-10-25 03:00", "2026-10-25T02:00:00Z"),
        ])
    func beside(text: String, inUTC: String) throws {
        #expect(try TypedTime(text, in: .madrid) == .time(#require(Timestamp(inUTC))))
    }

    @Test(arguments: ["", "tomorrow", "14:30", "2026-02-30 10:00", "2026-12-30 24:00", "2026-12-30 14:30 CET"])
    func unreadable(text: String) { #expect(TypedTime(text, in: .bogota) == .unreadable) }

    @Test("need a known zone only if they are local")
    func withoutZone() {
        #expect(TypedTime("2026-12-30 14:30", in: nil) == .needsZone)
        #expect(TypedTime("1970-01-01T00:00:00Z", in: nil) == .time(Timestamp(milliseconds: 0)))
    }
}
