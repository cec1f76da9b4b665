import CarameloContract
import CarameloRedis

/// The bookings of each day before today, by destination.
struct DailyCounts: Sendable {
    /// Ordered by destination. Each history runs from the first day with a booking until yesterday.
    var histories: [(destination: String, counts: [Double])] = []
    /// The totals of the latest 28 days that had bookings.
    var recent = Recent()
    /// Whether statistics are being rebuilt.
    var isRebuilding = false

    struct Recent {
        var bookings = 0.0
        var collected = 0.0
        var candies = 0.0
        var candyCost = 0.0
    }

    /// The counts of all destinations together.
    var sum: [Double] {
        var sum = [Double](repeating: 0, count: histories.map(\.counts.count).max() ?? 0)
        for (_, counts) in histories {
            let start = sum.count - counts.count
            for (index, count) in counts.enumerated() { sum[start + index] += count }
        }
        return sum
    }

    /// The days without any booking whose weekday usually has bookings, as numbers of days before today. On such a day,
    /// either sales had paused or the data is missing.
    var pauses: Set<Int> {
        let sum = sum
        return Set(
            (1...max(1, sum.count)).filter { daysAgo in
                guard daysAgo <= sum.count, sum[sum.count - daysAgo] == 0 else { return false }
                let sameWeekdays = stride(from: daysAgo + 7, through: min(daysAgo + 56, sum.count), by: 7).map {
                    sum[sum.count - $0]
                }
                .sorted()
                return sameWeekdays.count >= 4 && sameWeekdays[sameWeekdays.count / 2] >= 3
            })
    }

    /// Marks days as unknown, so that forecasts don't treat them as zero demand.
    mutating func markUnknown(_ pauses: Set<Int>) {
        for index in histories.indices {
            let count = histories[index].counts.count
            for daysAgo in pauses where daysAgo <= count { histories[index].counts[count - daysAgo] = .nan }
        }
    }
}

extension Projection {
    /// With this limit a script call takes a few milliseconds, during which Redis is blocked.
    private static let destinationsPerCall = 32

    /// Reads the number of bookings on each day.
    /// - Parameters:
    ///   - destination: nil for all destinations that have had bookings.
    ///   - today: the first day that is left out.
    func dailyCounts(of destination: String?, before today: Day) async throws -> DailyCounts {
        let reply = try await checkingAvailability {
            try await readConnection.evaluate(Scripts.recent, [destination ?? "", today.description])
        }
        let result = try ScriptResult(reply)
        var counts = DailyCounts()
        counts.isRebuilding = try result.bool("is_rebuilding")
        counts.recent = try DailyCounts.Recent(
            bookings: Double(result.int("bookings")), collected: Double(result.int("collected")),
            candies: Double(result.int("candies")), candyCost: Double(result.int("candy_cost")))
        // Requests for destinations that are not registered count under an empty name.
        let names =
            try destination.map { [$0] } ?? result.list("destinations").compactMap(\.string).filter { !$0.isEmpty }
        var rest = names.sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }[...]
        let first = today.advanced(by: -Demand.maxHistoryDays)
        while !rest.isEmpty {
            let batch = Array(rest.prefix(Self.destinationsPerCall))
            rest = rest.dropFirst(batch.count)
            let reply = try await checkingAvailability {
                try await readConnection.evaluate(Scripts.counts, ["\(first.year)", "\(today.year)"] + batch)
            }
            let years = try ScriptResult(reply)
            for name in batch {
                let history = Self.history(try years.list(name), first, before: today)
                if destination != nil || !history.isEmpty { counts.histories.append((name, history)) }
            }
        }
        return counts
    }

    /// The daily counts, beginning with the first day that has a booking.
    /// - Parameter years: the counts of each year, as `Scripts/counts.lua` returns them.
    private static func history(_ years: [RedisReply], _ first: Day, before today: Day) -> [Double] {
        let numbers = years.map { year in
            (year.string ?? "").utf8.split(separator: UInt8(ascii: " ")).map { digits in
                digits.reduce(0.0) { $0 * 10 + Double($1 - UInt8(ascii: "0")) }
            }
        }
        var history: [Double] = []
        var day = first
        while day < today {
            let counts = numbers[day.year - first.year]
            let count = counts.isEmpty ? 0 : counts[(day.month - 1) * 31 + day.day - 1]
            if count > 0 || !history.isEmpty { history.append(count) }
            day = day.advanced(by: 1)
        }
        return history
    }
}
