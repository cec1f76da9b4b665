import CarameloSupport

extension TestSystem {
    private static let allValues = """
        local reads = {string = {'GET'}, hash = {'HGETALL'}, set = {'SMEMBERS'}, zset = {'ZRANGE', 0, -1},
            list = {'LRANGE', 0, -1}}
        local values = {}
        for _, key in ipairs(redis.call('KEYS', '*')) do
            local read = reads[redis.call('TYPE', key).ok]
            table.insert(values, redis.call(read[1], key, unpack(read, 2)))
        end
        return values
        """

    /// All keys and values in Redis.
    func redisDump() async throws -> String { try await redis("KEYS", "*") + redis("EVAL", Self.allValues, "0") }

    /// Counts the tables that contain `text` in any row, ignoring case.
    func tables(with text: String) async throws -> Int {
        try await stored(
            """
            SELECT count(*) FROM pg_tables WHERE schemaname = 'public'
                AND query_to_xml('SELECT * FROM ' || tablename, false, false, '')::text ILIKE '%\(text)%'
            """)
    }
}
