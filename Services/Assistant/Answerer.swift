import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloLanguages
import CarameloLocking
import CarameloRuntime
import CarameloTime
import Metrics

/// Handles `query.ask`: interprets the question, queries the other services, and builds the answer. Every number in an
/// answer comes from the replies of those services.
final class Answerer: Sendable {
    private let services: FactFinder
    private let clock: LocalClock
    private let currencyMismatch: CurrencyMismatch
    /// Nil if no model is configured.
    private let model: Model?
    private let inFlight = Locked(0)

    init(services: FactFinder, clock: LocalClock, currencyMismatch: CurrencyMismatch, model: Model?) {
        self.services = services
        self.clock = clock
        self.currencyMismatch = currencyMismatch
        self.model = model
    }

    func answer(_ received: Received<AskQuery>) async -> Disposition {
        let query = received.message
        let delivery = received.delivery
        let count = inFlight.withLock { count in
            count += 1
            return count
        }
        defer { inFlight.withLock { $0 -= 1 } }
        guard count <= Assistant.maxConcurrentQuestions else {
            let reason = "\(Assistant.maxConcurrentQuestions) questions are being answered: ask again in a moment"
            return .done(replies: Reply.to(delivery, CommandReply.failed(.unavailable, reason)))
        }
        let start = ContinuousClock.now
        let response: Response
        do throws(ClientError) {
            response = try await answer(query)
        } catch {
            return .done(replies: Reply.to(delivery, CommandReply.failed(.unavailable, "\(error)")))
        }
        Timer(label: "caramelo.question.duration").record(duration: ContinuousClock.now - start)
        Counter(label: "caramelo.questions", dimensions: [("by", response.by)]).increment()
        return .done(replies: response.replies(to: delivery))
    }

    private func answer(_ query: AskQuery) async throws(ClientError) -> Response {
        let questions = query.before + [query.question]
        let language = query.language.flatMap(Language.init) ?? Language.of(questions)
        let wording = Wording(words: LocalizedFormatter(language: language), today: clock.day(of: .now))
        let list = try await services.destinations()
        let destinations = list?.destinations.map(\.destination) ?? []
        let currency = list.map { Currency(known: $0.currency) } ?? currencyMismatch.own
        currencyMismatch.check(currency.code)
        let interpretation = Interpretation(
            questions, places: Places(destinations), currency: currency, today: wording.today)
        let topic = await model?.chooseTopic(questions)
        let chosen = topic.flatMap(interpretation.request(as:))
        guard let request = interpretation.request ?? chosen else {
            return .refusal(
                Refusal(interpretation, destinations: destinations, currency: currency, wording: wording, topic: topic))
        }
        let price = request.price(among: destinations)
        let bases = try await services.fareBases(of: price, today: today(at: price.origin, in: list))
        let facts = try await gather(request, bases, today: wording.today)
        var sentences = Sentences(wording: wording, facts: facts, currency: currency)
        guard var text = sentences.answer(request) else { throw .unreadable("a service has refused its query") }
        var by = "rules"
        // The model may rephrase the answer only if its topic leads to the same request, which shows that it has
        // understood the question.
        if request == chosen, let rephrased = await model?.rephrase(text, in: currency, questions, language),
            KnownNumbers(sentences.facts, questions: questions).containsAllNumbers(in: rephrased)
        {
            text = rephrased
            by = "model"
        }
        // The notes are added last, so that a model cannot omit them.
        text = ([text] + wording.fareNotes(request, bases) + wording.reductionNotes(request)).joined(separator: " ")
        let answer = AskAnswer(answer: text, language: language.rawValue, by: by, understood: wording.question(request))
        return .answer(answer, sentences.facts)
    }

    /// Returns today's date at an origin, or in the report time zone if there is no origin.
    private func today(at name: String?, in list: DestinationList?) -> Day {
        let origin = list?.destinations.first { $0.destination == name }
        return clock.forAirport(in: origin?.timeZone).day(of: .now)
    }

    /// Sends the queries for a request, follows exchanged bookings, and fetches further pages of flights if needed.
    private func gather(
        _ request: Request, _ bases: [String: FareBasis], today: Day
    ) async throws(ClientError) -> [Fact] {
        var facts = try await services.ask(request.queries(today: today, bases: bases))
        if case .booking(let id) = request { facts = try await services.followBooking(id, from: facts[0]) }
        if case .flights(let flights) = request, flights.view == .count || flights.filter != .all {
            var pages = facts.compactMap(\.nextPage)
            while !pages.isEmpty, facts.count + pages.count <= Request.maxQueries {
                let more = try await services.ask(pages)
                facts += more
                pages = more.compactMap(\.nextPage)
            }
        }
        return facts.map { $0.localized(by: clock) }
    }
}

/// The reply to a question.
private enum Response {
    case answer(AskAnswer, [Fact])
    case refusal(Refusal)

    /// The metric label for the source of the answer: `rules`, `model`, or `nobody` for a refusal.
    var by: String { if case .answer(let answer, _) = self { answer.by } else { "nobody" } }

    func replies(to delivery: Delivery) -> [Reply] {
        switch self {
        case .refusal(let refusal):
            return Reply.to(delivery, CommandReply.notUnderstood(refusal.detail, suggestions: refusal.suggestions))
        case .answer(let answer, let facts):
            let list = Array(facts.map(\.json).joined(separator: [UInt8(ascii: ",")]))
            let body = JSON.encode(answer).dropLast() + ",\"facts\":[".utf8 + list + "]}".utf8
            return Reply.to(delivery, json: Array(body))
        }
    }
}
