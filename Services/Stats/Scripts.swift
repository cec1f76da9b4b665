import CarameloContract
import CarameloRedis

/// The Lua scripts, each of which runs atomically in Redis. `Scripts/control.lua` describes the keys, and each of the
/// other files begins with a description of its arguments and results.
enum Scripts {
    /// The number of publishers that get separate statistics. Each publisher needs memory for all its destinations and
    /// days.
    static let maxPublishers = 1_000

    /// The prefix of the counters of rejections by reason.
    static let reasonPrefix = "rejected:"

    /// Counts events.
    static let count = script(Embedded.count_lua)
    /// Reconciles the statistics with a checkpoint.
    static let checkpoint = script(Embedded.series_lua + Embedded.events_lua + Embedded.checkpoint_lua)
    /// Returns 1 if one of the ``RecentOutcomes`` in `ARGV[1]` is not counted, else 0.
    static let lacks = script(Embedded.events_lua + "return first_missing_event(ARGV[1]) and 1 or 0")
    /// Reads the ``StatisticsState``.
    static let state = script(Embedded.series_lua + Embedded.state_lua)
    /// Reads the statistics of a report.
    static let report = script(Embedded.report_lua)

    /// Reads the bookings of each day.
    static let counts = script(Embedded.counts_lua)
    /// Reads the totals of the latest days that had bookings.
    static let recent = script(Embedded.recent_lua)

    /// Reads the currency of the amounts; null if it is not known yet.
    static let currency = script("return currency()")

    /// Detects a cluster. Like the other scripts it uses undeclared keys, which a cluster refuses if they are on
    /// different nodes.
    static let probe = RedisScript("return redis.call('EXISTS', 'stats:control', 'stats:probe')")

    /// Like ``state``, but fails if Redis refuses writes, for example because it is full. The key never exists, so
    /// nothing is written.
    static let writeProbe = script(
        "redis.call('SET', 'stats:probe', '', 'XX')\n" + Embedded.series_lua + Embedded.state_lua)

    /// Begins a new generation, so that the next checkpoint requests a full rebuild. `ARGV`:
    /// 1. The highest generation that the caller has seen.
    /// 2. The generation that must be current, so that only one of several callers succeeds; or empty.
    /// 3. 1 to start with empty statistics, 0 to keep the incomplete statistics.
    /// 4. The reason.
    ///
    /// Returns a ``Projection/Version``.
    static let renew = script(
        """
        begin_if_empty(tonumber(ARGV[1]))
        if ARGV[2] == '' or ARGV[2] == get('generation') then
            begin(tonumber(ARGV[1]), ARGV[3] == '1')
            redis.call('HSET', C, 'wanted', ARGV[4])
        end
        return with_version{}
        """)

    /// Deletes some keys of earlier generations. Returns 1 if there may be more, else 0.
    static let sweep = script(
        """
        local cursor = get('sweep')
        if not get('base') or not cursor then return 0 end
        local p = prefix()
        local found = redis.call('SCAN', cursor, 'MATCH', 'stats:*', 'COUNT', 500)
        for _, key in ipairs(found[2]) do
            if key ~= C and key:sub(1, #p) ~= p then redis.call('UNLINK', key) end
        end
        if found[1] == '0' then redis.call('HDEL', C, 'sweep') else redis.call('HSET', C, 'sweep', found[1]) end
        return found[1] == '0' and 0 or 1
        """)

    /// Reads the ``CountedChunk`` with the number `ARGV[1]`.
    static let sums = script(
        """
        local sums = {
            with_candies = with_candies(ARGV[1]), candy_max_age = field('candy_max_age'),
            candies_since = field('candies_since')}
        for _, name in ipairs({'confirmed', 'rejected', 'cancelled', 'prices', 'times'}) do
            sums[name] = redis.call('HGET', prefix() .. 'sums:' .. ARGV[1], name) or 0
        end
        return named(sums)
        """)

    /// Prefixes a script with constants from Swift and the functions of `control.lua`.
    private static func script(_ lua: String) -> RedisScript {
        let constants = """
            local DELTA_WIDTH, MAX_PUBLISHERS = \(Delta.argumentCount), \(maxPublishers)
            local TEST_PREFIX, REASON_PREFIX = '\(Contract.testPrefix)', '\(reasonPrefix)'
            local DEFAULT_CURRENCY = '\(Currency.cop)'
            local PART_SIZE, PARTS_OF_CHUNK = \(RebuildRequest.partSize), \(RebuildRequest.partsOfChunk)

            """
        return RedisScript(constants + Embedded.control_lua + lua)
    }
}
