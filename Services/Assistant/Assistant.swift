import ArgumentParser
import CarameloClient
import CarameloConnections
import CarameloContract
import CarameloRuntime
import CarameloTime

/// Answers questions in natural language by querying the other services. It stores nothing and changes nothing.
@main
struct Assistant: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "assistant",
        abstract: "Answers questions in Spanish and English by querying the other services.",
        discussion: Settings.help(
            port: 8087,
            more: [
                "REPORT_TIME_ZONE":
                    "time zone of days and of origins without a zone; must match stats (\(LocalClock.defaultName))",
                "LLM_URL":
                    "a server of the OpenAI-compatible Chat Completions API, such as http://127.0.0.1:8099/v1 (unset: no model)",
                "LLM_MODEL": "name of the model on that server; needed with LLM_URL (unset)",
                "LLM_API_KEY": "API key for that server, if it needs one (unset)",
            ]),
        version: Contract.version)

    /// The maximum number of questions that are answered at once. Further questions get the reply `unavailable`.
    static let maxConcurrentQuestions = 16

    func run() async {
        await runService("assistant", defaultPort: 8087) { service in
            let clock = try service.settings.localClock()
            let queries = QueryClient("assistant", of: service, timeout: .seconds(8))
            let answerer = Answerer(
                services: FactFinder(queries), clock: clock, currencyMismatch: CurrencyMismatch(service),
                model: try Model(service.settings, service.logger))
            // The handlers mostly wait for replies, so one thread is enough. The two extra workers reject the questions
            // that exceed the limit.
            let thread = ConnectionThread(name: "questions")
            return ServicePlan(
                [
                    Subscription(
                        QueueName.assistantQuestions, handlers: [Handler(\.queryAsk, answerer.answer)], batchLimit: 1,
                        workers: Self.maxConcurrentQuestions + 2,
                        prefetch: Self.maxConcurrentQuestions + 2, thread: .executor(thread)),
                    Subscription(healthOf: .assistant, service),
                ])
        }
    }
}
