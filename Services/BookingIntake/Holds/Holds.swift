import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Handles `seats.hold` and `seats.release`. A hold publishes no event, so its reply is its only result.
struct Holds: Sendable {
    let database: Database
    let settings: SaleSettings

    /// Releases come first, so that the holds of the same batch can use the released seats.
    var handlers: [Handler] { [Handler(batches: \.seatsRelease, release), Handler(batches: \.seatsHold, hold)] }

    private func hold(_ batch: [Received<SeatHold>]) async throws -> [Disposition] {
        let key = { (hold: Received<SeatHold>) in
            hold.message.flights.map { Subject.flight($0.flightID).key }.joined(separator: ", ")
        }
        return try await database.locks.run(batch, key: key, hold).map { $0 ?? .setAside }
    }

    private func hold(_ batch: [Received<SeatHold>], lockWait: Duration) async throws -> [Disposition?] {
        let commands = batch.map { (key: HoldKey($0.message.holdID, in: $0), hold: $0.message) }
        let replies = try await database.inTransaction(lockWait: lockWait) { connection throws(PostgresError) in
            var holds = try HoldRows.lock(commands, settings, on: connection)
            let replies = zip(commands, batch).map {
                holds.decide($0.hold, as: $0.key, hasNameInKey: $1.publisher != nil)
            }
            HoldRows.insert(holds.new, on: connection)
            return replies
        }
        return zip(batch, replies).map { command, reply -> Disposition in
            switch reply {
            case .answered(let hold): command.reply(hold)
            case .failed(let refusal): .reply(command.delivery, refusal)
            }
        }
    }

    private func release(_ batch: [Received<SeatRelease>]) async throws -> [Disposition] {
        try await database.locks.run(batch, key: { "hold " + $0.message.holdID }) { batch, lockWait in
            let keys = batch.map { HoldKey($0.message.holdID, in: $0) }
            // Two transactions are needed because of the lock order: the first locks publishers, and flights must not
            // be locked after publishers.
            try await database.inTransaction(lockWait: lockWait) { connection throws(PostgresError) in
                try HoldRows.refuseUnknown(keys, on: connection)
            }
            try await database.inTransaction(lockWait: lockWait) { HoldRows.release(keys, on: $0) }
            return batch.map { $0.reply(CommandReply.done) }
        }.map { $0 ?? .setAside }
    }
}
