import CarameloHarness

/// Runs statements with psql, because the project's PostgreSQL driver cancels a statement after 30 s.
func executeSQL(on databaseURL: String, _ statements: String...) async throws {
    let arguments = ["-X", "-q", "-v", "ON_ERROR_STOP=1", "-d", databaseURL] + statements.flatMap { ["-c", $0] }
    let done = try await run("/usr/bin/psql", arguments, within: 86_400)
    guard done.status == 0 else { throw TestFailure("the database could not be prepared: \(done.errors)") }
}
