import CarameloAMQP
import CarameloRuntime

extension Delivery {
    private static let postponementsHeader = "caramelo-postponements"
    private static let maxPostponements = 10
    /// Each postponement pauses this much longer than the previous postponement.
    private static let pauseStep = Duration.milliseconds(100)

    /// Lets the event wait for another event of its trip. That normally takes milliseconds, so the event first moves to
    /// the end of its queue, which does not count as a failure. After about 5 s it follows the retry schedule.
    func postponed(because reason: String) async -> Verdict {
        let count = isFromOurselves ? message.headers[Self.postponementsHeader]?.int ?? 0 : 0
        guard attempts == 0, 0..<Self.maxPostponements ~= count else { return .tryForDays(reason) }
        try? await Task.sleep(for: Self.pauseStep * count)
        var next = unbundled().message
        next.headers[Self.postponementsHeader] = .int(Int64(count + 1))
        return .done([OutgoingMessage(to: "", routingKey: queue, message: next)])
    }
}
