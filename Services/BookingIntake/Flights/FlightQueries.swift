import CarameloContract
import CarameloRuntime

/// Handles `query.flight` and `query.changes`, and passes `query.passengers` to ``PassengerLists``.
struct FlightQueries: Sendable {
    let database: Database

    var handlers: [Handler] {
        [
            Handler(batches: \.queryFlight) { batch in
                let flights = try await FlightRows.find(batch.map(\.message.flightID), in: database)
                return batch.map { $0.reply(ifFound: flights[$0.message.flightID]?.reply()) }
            },
            Handler(\.queryPassengers) { try await PassengerLists(database: database).handle($0) },
            Handler(\.queryChanges) { $0.reply(try await AuditLog.page($0.message, in: database)) },
        ]
    }
}
