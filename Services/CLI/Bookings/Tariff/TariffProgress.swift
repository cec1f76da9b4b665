import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// Sends a `tariff.set`, and shows how many flights pricing has priced until the reply arrives.
///
/// Pricing many flights can take longer than the usual timeout, so the wait ends only when there is no progress.
struct TariffProgress: Sendable {
    /// What the queries have shown while the command waited for its reply.
    private struct Observation: Sendable {
        /// The last reply that had the command's tariff.
        var stored: TariffRevision?
        /// The error of the last query; nil if the query was answered.
        var error: ClientError?
        var bar: ProgressBar?
        var total = 0
    }

    private static let interval = Duration.seconds(1)
    private static let longestWait = Duration.seconds(86_400)

    let command: TariffSet
    let client: BookingClient
    /// How long to wait without progress.
    let timeout: Duration

    /// Says that some prices are outdated.
    static func waiting(_ count: Int) -> String {
        "pricing has not yet priced \(NumberFormat.count(count)) of the flights and destinations. They keep their former "
            + "prices, and a new flight is not on sale"
    }

    /// - Returns: the body of the reply.
    func send() async throws(ClientError) -> [UInt8] {
        let sending = Task {
            try await client.ask(TariffSet.routingKey, JSON.encode(command), timeout: Self.longestWait)
        }
        let watching = Task {
            defer { sending.cancel() }
            return await watch()
        }
        let result = await sending.result
        watching.cancel()
        var observation = await watching.value
        if case .success = result { observation.bar?.show(observation.total) }
        observation.bar?.finish()
        switch result {
        case .success(let body): return body
        case .failure(let error):
            // The watcher's cancellation appears as `closed`.
            if let error = error as? ClientError, error != .closed { throw error }
            Output.error.line(Self.explanation(observation.stored))
            throw observation.error ?? .noAnswer("progress or reply to \(TariffSet.routingKey)", within: timeout)
        }
    }

    /// Returns when the task is cancelled, or when nothing has been priced within ``timeout``.
    private func watch() async -> Observation {
        var observation = Observation()
        var deadline = ContinuousClock.now + timeout
        while ContinuousClock.now < deadline, (try? await Task.sleep(for: Self.interval)) != nil {
            let answer: Answer<TariffRevision>
            do {
                answer = try await client.ask(TariffRevisionQuery(), timeout: max(timeout, Self.interval))
                observation.error = nil
            } catch {
                observation.error = error
                continue
            }
            guard case .answered(let current) = answer, isOwn(current.tariff) else { continue }
            if current.outdated < observation.stored?.outdated ?? .max { deadline = .now + timeout }
            observation.stored = current
            if current.outdated > observation.total {
                observation.total = current.outdated
                observation.bar = ProgressBar("Pricing", total: current.outdated, output: .error)
            }
            observation.bar?.show(observation.total - current.outdated)
        }
        return observation
    }

    private func isOwn(_ tariff: Tariff) -> Bool {
        tariff.revision > command.replaces ?? 0 && tariff == command.tariff(revision: tariff.revision)
    }

    private static func explanation(_ stored: TariffRevision?) -> String {
        guard let stored else { return "The command may still take effect: `bookings tariff show` shows the tariff." }
        let start = "The tariff is stored as revision \(stored.tariff.revision)"
        if stored.outdated == 0 { return start + ", and its prices are on sale." }
        return
            "\(start), but is not yet fully on sale: \(waiting(stored.outdated)). The new prices follow when pricing "
            + "runs; you need not load the tariff again."
    }
}
