import CarameloContract

@testable import CarameloTime

/// Fuzzes the parser of time zone files, and the conversions that use the parsed rules.
struct FuzzedZone: FuzzedReader {
    func samples() throws -> [[UInt8]] {
        try [
            "UTC", "America/Bogota", "America/Nuuk", "America/Santiago", "Antarctica/Troll", "Asia/Kathmandu",
            "Australia/Lord_Howe", "Europe/Dublin", "Pacific/Chatham",
        ].map { try SampleFiles.bytes("/usr/share/zoneinfo/" + $0) }
    }

    func read(_ input: [UInt8]) throws {
        guard let rules = ZoneRules(input) else { return }
        let clock = LocalClock(name: "Fuzzed") { rules.offset(atSecond: Int($0.milliseconds / 1000)) }
        for time in [Timestamp.earliest, Timestamp(milliseconds: 1_795_255_200_000), .latest] {
            let wallTime = clock.wallTime(time)
            _ = (wallTime.toTheSecond, wallTime.twelveHourMinute, clock.time(of: wallTime.day...wallTime.day))
            for found in clock.times(showing: time) { _ = clock.wallTime(found).description }
        }
    }
}
