import CarameloContract
import CarameloRedis

extension Projection.Version {
    init(_ result: ScriptResult) throws {
        try self.init(generation: result.int("generation"), batches: result.int("batches"))
    }
}

/// The result of ``Scripts/count``.
struct CountResult {
    /// Why nothing was counted.
    enum Refusal: Equatable {
        /// A sum contains a booking that was already counted, so the events must be sent individually.
        case duplicate
        /// A replica that started later has set this time zone and key format.
        case zone(String)
        /// The statistics are in this currency, and some events are not.
        case currency(String)
    }

    let version: Projection.Version
    private(set) var refusal: Refusal?

    init(_ result: ScriptResult) throws {
        version = try Projection.Version(result)
        if try result.isNull("refusal") { return }
        switch try result.string("refusal") {
        case "duplicate": refusal = .duplicate
        case "zone": refusal = .zone(try result.string("zone"))
        case "currency": refusal = .currency(try result.string("currency"))
        default: throw ScriptResult.Malformed(expected: "a known 'refusal'")
        }
    }
}

/// The result of ``Scripts/checkpoint``.
struct CheckpointResult {
    let version: Projection.Version
    let missingParts: Int
    /// Whether keys of earlier generations remain.
    let mustSweep: Bool
    /// When PostgreSQL was last found to lack counted data, in milliseconds since 1970; 0 for never.
    let lostAt: Int
    /// The rebuild that the caller must request.
    private(set) var rebuild: (request: RebuildRequest, reason: String)?

    init(_ result: ScriptResult) throws {
        version = try Projection.Version(result)
        missingParts = try result.int("missing")
        mustSweep = try result.bool("must_sweep")
        lostAt = try result.int("lost_at")
        if try result.isNull("rebuild") { return }
        let parts = try result.nested("rebuild")
        let request = try RebuildRequest(
            generation: version.generation, first: parts.int("first"), last: parts.int("last"))
        rebuild = (request, try parts.string("reason"))
    }
}

/// The result of ``Scripts/state``.
struct StatisticsState {
    let isRebuilding: Bool
    /// Also 0 until the parts have been requested.
    let missingParts: Int
    let totalParts: Int
    /// When PostgreSQL was found to lack counted data, if that is recent enough to be reported.
    let recentLoss: Timestamp?
    /// The id of Redis's process; the id of the statistics if Redis does not reveal that.
    let server: String
    /// Describes the other installation that uses this Redis database; nil if there is none.
    private(set) var sharing: String?

    static func arguments(virtualHost: String) -> [String] {
        [virtualHost, "\(ServiceHealth.Loss.reportedSeconds * 1_000)"]
    }

    init(_ result: ScriptResult) throws {
        isRebuilding = try result.bool("is_rebuilding")
        missingParts = try result.int("missing")
        totalParts = try result.int("total")
        recentLoss =
            try result.isNull("recent_loss") ? nil : Timestamp(milliseconds: Int64(result.int("recent_loss")))
        server = try result.string("server")
        guard try result.bool("is_shared") else { return }
        if try result.isNull("other_virtual_host") {
            sharing =
                "another installation uses the same Redis database, "
                + "or the replicas of booking-intake use different PostgreSQL databases"
        } else {
            let name = try result.string("other_virtual_host")
            sharing = "another installation, with the virtual host '\(name)', uses the same Redis database"
        }
    }
}

/// The result of ``Scripts/sums``.
struct CountedChunk {
    let sums: SettledChunk
    /// The number of uncancelled bookings with candies.
    let withCandies: Int
    let candyMaxAge: Int
    /// Since when ``candyMaxAge`` applies, in milliseconds since 1970.
    let candiesSince: Int

    init(_ chunk: Int, _ result: ScriptResult) throws {
        sums = try SettledChunk(
            chunk: chunk, confirmed: result.int("confirmed"), rejected: result.int("rejected"),
            cancelled: result.int("cancelled"), prices: result.int("prices"), times: result.int("times"))
        withCandies = try result.int("with_candies")
        candyMaxAge = try result.int("candy_max_age")
        candiesSince = try result.int("candies_since")
    }
}

/// The result of ``Scripts/report``.
struct ReportResult {
    /// Redis does not store a counter that has always been zero.
    typealias Counters = [String: Int]

    let isRebuilding: Bool
    let customers: Int
    /// Nil while the statistics are empty.
    let currency: Currency?
    let publishers: [(name: String, counters: Counters)]
    let destinations: [(name: String, counters: Counters)]
    let periods: [Counters]

    init(_ result: ScriptResult) throws {
        isRebuilding = try result.bool("is_rebuilding")
        customers = try result.int("customers")
        currency = try result.isNull("currency") ? nil : Currency(result.string("currency"))
        publishers = try result.nested("publishers").members.map { ($0.name, try Self.counters($0.value)) }
        destinations = try result.nested("destinations").members.map { ($0.name, try Self.counters($0.value)) }
        periods = try result.list("periods").map(Self.counters)
    }

    private static func counters(_ reply: RedisReply) throws -> Counters {
        let result = try ScriptResult(reply)
        return try result.members.reduce(into: [:]) { $0[$1.name] = try result.int($1.name) }
    }
}
