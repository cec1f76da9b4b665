import CarameloClient
import CarameloContract
import CarameloLanguages
import CarameloRuntime
import CarameloWebPages

/// The web interface, which offers the same operations on letters as the CLI. The pages call this replica's
/// ``LetterAPI`` directly.
struct Pages: Sendable {
    let api: LetterAPI
    /// The URL of the statistics page, or `nil` if it is not configured.
    let statisticsURL: String?
    private let site: WebSite
    private let client: BookingClient

    /// - Throws: `ConfigurationError` for a token that is too short, or an invalid proxy address.
    init(_ api: LetterAPI) throws(ConfigurationError) {
        self.api = api
        statisticsURL = try OtherPage.statistics.link(api.service.settings).first?.path
        client = BookingClient("dead-letter page", of: api.service)
        site = try WebSite(
            "Dead letters",
            menu: [("Groups", "/"), ("Letters", "/letters"), ("Replays", "/replays")]
                + OtherPage.statistics.link(api.service.settings),
            style: Embedded.letters_css, script: Embedded.page_js, icon: Embedded.icon_svg,
            hint: "The command line (dead-letter --help) works without it.", service: api.service)
    }

    /// The routes of all pages. Each needs a login, because even an error or an operator's reason may name a person.
    var all: ServicePlan.Pages {
        site.pages { site in
            site.get("/", groups)
            site.get("/letters", letters)
            site.get("/letters/:id", letter)
            site.download("/letters/:id/body", body)
            site.get("/letters/:id/edit", edit, for: .change)
            site.post("/letters/:id/edit", submitEdit)
            site.get("/edit", planBulkEdit, for: .change)
            site.post("/edit", submitBulkEdit)
            site.get("/replay", planReplay, for: .change)
            site.post("/replay", beginReplay)
            site.get("/replays", replays)
            site.get("/replays/:id", replay)
            site.download("/replays/:id/progress", progress)
            site.post("/replays/:id/pause") { try await control(.pause, $0) }
            site.post("/replays/:id/resume") { try await control(.resume, $0) }
            site.get("/discard", planDiscard, for: .change)
            site.post("/discard", discard)
            site.get("/undo", planUndo, for: .change)
            site.post("/undo", undo)
            site.download("/export", export)
            site.get("/import", importForm, for: .change)
            site.post("/import", submitImport)
        }
    }

    /// Publishes messages and waits for their confirms.
    func publish(_ messages: [ClientMessage]) async throws {
        do {
            try await client.publish(messages, timeout: .seconds(10))
        } catch {
            throw DependencyUnavailable("the broker", error)
        }
    }
}

extension RequestContext {
    /// Returns a request with the current user as its author, and the reason from the form.
    func letterRequest(_ selection: LetterSelection = LetterSelection()) -> LetterQuestion {
        var request = LetterQuestion(selection)
        request.by = recordedAuthor
        request.why = form["why"]
        return request
    }
}

extension LetterQuestion {
    /// Returns the request after validating it against the contract, because a form may contain any values.
    func checked() throws(CommandError) -> LetterQuestion { try LetterQuestion.read(JSON.encode(self)) }
}
