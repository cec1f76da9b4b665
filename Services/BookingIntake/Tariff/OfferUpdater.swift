import CarameloContract
import CarameloPostgres
import CarameloRuntime
import Metrics

/// Asks pricing for the outdated offers, stores them, and then replies to the commands that have waited for them. Every
/// replica runs one updater. All of its state is in the database, so any replica continues the work of another.
struct OfferUpdater: Sendable {
    let database: Database
    /// Sends `tariff.offers` to pricing.
    let askPricing: @Sendable (PricingTask) async throws -> OfferList

    /// How long to wait for pricing. It is shorter than ``OfferRows/claimDuration``.
    static let timeout = Duration.seconds(10)
    /// The interval at which a replica looks for the work that other replicas have caused or abandoned.
    static let interval = Duration.seconds(2)

    /// Updates one batch of offers.
    /// - Returns: whether more offers may be outdated.
    func runOnce(sendingRepliesWith send: ([Reply]) -> Void) async throws -> Bool {
        let status = try await database.run(
            """
            SELECT s.*, \(milliseconds: "now()") AS now_ms, (SELECT min(command) FROM offer_askers) AS first_asker,
                (SELECT min(renew_at) FROM offers WHERE renew_at IS NOT NULL) <= now() AS is_ending
            FROM (\(OfferRows.summary)) s
            """)[0]
        let now = try status.time("now_ms")
        let age = now.milliseconds - (try status.optionalTime("since_ms") ?? now).milliseconds
        Gauge(label: "caramelo.offers.outdated").record(try status.int("offers"))
        Gauge(label: "caramelo.offers.outdated.seconds").record(max(0, age / 1_000))
        if try status.optionalInt("first_asker") != nil {
            send(try await OfferReplies.takeDue(in: database))
        }
        if try status.optionalBool("is_ending") == true {
            try await database.inTransaction { OfferRows.outdateEnding(on: $0) }
            return true
        }
        if try status.int("offers") == 0 { return false }
        let claimed = try await OfferRows.claim(in: database)
        if claimed.isEmpty { return false }
        do {
            try await update(claimed)
        } catch {
            try? await OfferRows.release(claimed, in: database)
            throw error
        }
        return true
    }

    private func update(_ claimed: [StoredKey]) async throws {
        let batch = try await database.inStatements { connection throws(PostgresError) in
            try OfferRows.inputs(of: claimed, on: connection)
        }
        let offers = try await askPricing(batch.task).offers
        try await database.inTransaction { connection throws(PostgresError) in
            try OfferRows.store(offers, for: batch, on: connection)
        }
        try await OfferRows.release(Array(batch.subjects.dropFirst(offers.count)), in: database)
    }
}
