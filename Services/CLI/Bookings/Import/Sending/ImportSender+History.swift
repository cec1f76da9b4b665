import CarameloClient
import CarameloContract

extension ImportSender {
    /// Backfills bookings that another system has confirmed, and awaits each reply.
    ///
    /// A timeout ends the import. Running it again records nothing twice.
    func record(_ rows: [ImportRow]) async -> Result<Void, ImportFailure> {
        await withTaskGroup { group in
            for row in rows {
                guard let record = row.record else { continue }
                group.addTask { [client, state, timeout] () async -> Result<Void, ImportFailure> in
                    do throws(ClientError) {
                        let answer = try await client.ask(record, timeout: timeout)
                        await state.record(row, answer)
                        return .success(())
                    } catch {
                        return .failure(ImportFailure(error))
                    }
                }
            }
            for await case .failure(let failure) in group {
                group.cancelAll()
                return .failure(failure)
            }
            return .success(())
        }
    }
}
