import CarameloContract
import CarameloRedis

/// The scripts that run inside Redis, each in one atomic step. `Scripts/control.lua` describes the keys; the other files begin with
/// their arguments and results.
enum Scripts {
    /// How many publishers have figures of their own. Each costs as much memory as a report has destinations and days.
    static let mostPublishers = 1_000

    /// Counts events.
    static let count = script(Embedded.count_lua)
    /// Compares a checkpoint with what is counted.
    static let checkpoint = script(Embedded.checkpoint_lua)
    /// Reads the figures of a report.
    static let report = script(Embedded.report_lua)

    /// Reads the bookings of each day.
    static let counts = script(Embedded.counts_lua)
    /// Adds up the latest days with bookings.
    static let recent = script(Embedded.recent_lua)

    /// Uses two keys that it doesn't name, as all others do: a cluster refuses that, since they belong to different nodes.
    static let probe = RedisScript("return redis.call('EXISTS', 'stats:control', 'stats:probe')")

    /// Begins a generation, for which the next checkpoint asks to rebuild everything. `ARGV`: the highest generation seen;
    /// the one that must be in force (or empty), so that only one of several callers begins one; whether to begin
    /// from nothing (1) or to keep the figures, of which something is missing (0); and the reason.
    ///
    /// Returns the generation in force and its batches.
    static let renew = script(
        """
        begin_if_empty(tonumber(ARGV[1]))
        if ARGV[2] == '' or ARGV[2] == get('generation') then
            begin(tonumber(ARGV[1]), ARGV[3] == '1')
            redis.call('HSET', C, 'wanted', ARGV[4])
        end
        return {get('generation'), field('batches')}
        """)

    /// Removes some keys of earlier figures. Returns whether there may be more (1) or not (0).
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

    /// Reads the progress of a rebuild. Returns the generation, why everything is to be rebuilt, and the first, last and
    /// missing parts of the latest rebuild, each or null.
    static let state = script("return redis.call('HMGET', C, 'generation', 'wanted', 'first', 'last', 'left')")

    /// Reads what is counted of the chunk `ARGV[1]`. Returns the counts and sums, each or null; how many of its
    /// bookings have candies and are not cancelled; and `candy_max_age` and `candies_since`, each or null.
    static let sums = script(
        """
        local sums = redis.call(
            'HMGET', prefix() .. 'sums:' .. ARGV[1], 'confirmed', 'rejected', 'cancelled', 'prices', 'times')
        sums[6], sums[7], sums[8] = with_candies(ARGV[1]), get('candy_max_age'), get('candies_since')
        return sums
        """)

    /// A script behind the constants of Swift's types and the functions of `control.lua`.
    private static func script(_ lua: String) -> RedisScript {
        let constants = """
            local CHANGE_WIDTH, MOST_PUBLISHERS = \(Change.width), \(mostPublishers)
            local TEST_PREFIX = '\(Contract.testPrefix)'
            local PART_SIZE, PARTS_OF_CHUNK = \(RebuildRequest.partSize), \(RebuildRequest.partsOfChunk)

            """
        return RedisScript(constants + Embedded.control_lua + lua)
    }
}
