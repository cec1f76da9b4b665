import CarameloClient
import CarameloContract
import CarameloRuntime

/// What reports need from booking-intake's database: the statistics of passengers' comments, and the latest outcomes.
extension QueryClient {
    /// A client with a short timeout, so that reports stay fast while booking-intake is unavailable.
    static func forComments(_ service: ServiceContext) -> QueryClient {
        QueryClient("stats comments", of: service, timeout: .seconds(1), breaker: CircuitBreaker(pause: .seconds(5)))
    }

    /// The outcomes that the statistics must include; nil if the query fails.
    func dueOutcomes() async -> RecentOutcomes? {
        try? await ask(RoutingKey.querySettled, SettledQuery(), as: RecentOutcomes.self).get()
    }

    /// Nil if the query fails.
    func commentStatistics(_ query: ReportQuery) async -> OpinionAnswer? {
        try? await ask(RoutingKey.queryOpinions, query, as: OpinionAnswer.self).get()
    }

    /// Adds the statistics of comments to a report and to its periods.
    func addCommentStatistics(to report: inout Report, _ query: ReportQuery) async {
        guard let statistics = await commentStatistics(query) else { return }
        report.comments = statistics.comments
        report.periods = report.periods?.map { period in
            var period = period
            period.comments = period.from.flatMap { statistics.periods[$0.description] }
            return period
        }
    }
}
