import CarameloPostgres

extension BookingStore {
    /// Deletes reply addresses after a day, the deduplication keys of commands after 30 days, erasures' progress,
    /// old refused events, and old holds.
    func deleteExpiredRows() async throws {
        // One statement for all rows could time out. So delete in chunks, oldest bookings first.
        let deleteChunk: PostgresStatement = """
            WITH gone AS (
                DELETE FROM askers WHERE ctid = ANY(ARRAY(SELECT ctid FROM askers ORDER BY booking_number LIMIT 10000))
                    AND asked_at < now() - interval '1 day'
                RETURNING 1)
            SELECT count(*) AS deleted FROM gone
            """
        while try await run(deleteChunk)[0].int("deleted") > 0 {}
        try await run("DELETE FROM group_askers WHERE asked_at < now() - interval '1 day'")
        for table: PostgresStatement in ["commands", "repeatable_commands"] {
            try await run("DELETE FROM \(table) WHERE at < now() - interval '30 days'")
        }
        try await deleteExpiredErasures()
        try await deleteExpiredRefusals()
        try await deleteExpiredHolds()
    }
}
