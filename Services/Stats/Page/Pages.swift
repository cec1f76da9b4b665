import CarameloHealth
import CarameloClient
import CarameloContract
import CarameloLanguages
import CarameloRuntime
import CarameloTime
import CarameloWebPages
import Logging

/// The web pages of stats, for the people who run the business. Statistics come from Redis. Bookings, flights, comments
/// and the ledger come from booking-intake.
struct Pages: Sendable {
    let projection: Projection
    let lag: LagCheck
    let forecasts: Forecasts
    let forecastCache: ForecastCache
    let currency: InstallationCurrency
    let queries: QueryClient
    let commentQueries: QueryClient
    let healthMonitor: HealthMonitor
    let assistant = AssistantPresence()
    let ledgerDownloads = DownloadSlots(limit: 4)
    let logger: Logger
    /// The public URL of dead-letter's page, without a trailing slash; nil if it is not configured.
    let deadLetterPageURL: String?
    private let site: WebSite

    /// - Throws: `ConfigurationError` if a token is too short or a URL is invalid.
    init(
        _ forecasts: Forecasts, _ lag: LagCheck, _ currency: InstallationCurrency, _ commentQueries: QueryClient,
        _ service: ServiceContext
    )
        throws(ConfigurationError)
    {
        self.currency = currency
        self.commentQueries = commentQueries
        projection = forecasts.projection
        self.lag = lag
        self.forecasts = forecasts
        forecastCache = ForecastCache(forecasts)
        queries = QueryClient("stats page", of: service, timeout: .seconds(5))
        healthMonitor = HealthMonitor(queries.connection)
        let letters = try OtherPage.letters.link(service.settings)
        deadLetterPageURL = letters.first.map { $0.path.hasSuffix("/") ? String($0.path.dropLast()) : $0.path }
        logger = service.logger
        site = try WebSite(
            LocalizedText("Caramelo", "Caramelo"),
            menu: [
                (LocalizedText("Statistics", "Estadísticas"), "/"), (LocalizedText("Loads", "Ocupación"), "/loads"),
                (LocalizedText("Revenue", "Ingresos"), "/revenue"),
                (LocalizedText("Forecast", "Pronóstico"), "/forecast"),
                (LocalizedText("Advice", "Consejos"), "/advice"), (LocalizedText("Bookings", "Reservas"), "/find"),
                (LocalizedText("Flights", "Vuelos"), "/flights"),
                (LocalizedText("Comments", "Comentarios"), "/comments"),
                (LocalizedText("Health", "Estado"), "/health"),
            ] + letters, languages: [.spanish, .english],
            style: Embedded.statistics_css + Embedded.loads_css + Embedded.health_css + "\(SystemPicture.style)",
            script: Embedded.follow_js, icon: Embedded.icon_svg,
            hint: LocalizedText(
                "Without it, only the pages without personal data open, and only on the same machine. "
                    + "The command line (bookings --help) works without it.",
                "Sin ella solo se abren las páginas sin datos personales, y solo en el mismo equipo. "
                    + "La línea de comandos (bookings --help) funciona sin ella."), service: service)
    }

    /// The routes of all pages.
    var all: ServicePlan.Pages {
        site.pages { site in
            site.get("/", showingStatistics(overview), for: .noPersonalData)
            site.get("/rows", showingStatistics(rows), for: .noPersonalData)
            site.get("/destinations", showingStatistics(destinations), for: .noPersonalData)
            site.get("/publishers", showingStatistics(publishers), for: .noPersonalData)
            site.get("/rejections", showingStatistics(rejections), for: .noPersonalData)
            site.get("/revenue", showingSales(revenue), for: .noPersonalData)
            site.get("/loads", showingSales(loads), for: .noPersonalData)
            site.get("/forecast", showingStatistics(forecast), for: .noPersonalData)
            site.get("/advice", showingStatistics(advice), for: .noPersonalData)
            site.get("/health", health, for: .noPersonalData)
            site.get("/flights", with: "id", showingSales(flight))
            site.get("/flights", showingSales(flights), for: .noPersonalData)
            site.download("/ledger", ledger)
            site.get("/find", find)
            site.get("/booking", showingSales(booking))
            site.post("/booking/resend", resend)
            site.get("/comments", comments)
            site.get("/ask", askSuggestion)
            site.post("/ask", ask, for: .read)
        }
    }

    var today: Day { forecasts.clock.day(of: .now) }
}

extension RequestContext {
    var formatter: LocalizedFormatter { LocalizedFormatter(language: language, currency: currency) }

    /// An amount with the code of its currency: `$1,234 COP` or `EUR 89.90`.
    func price(_ hundredths: Int) -> String { formatter.amount(hundredths) + (currency == .cop ? " \(currency)" : "") }

    /// The destination by which the page is filtered; nil for all destinations.
    var destination: String? { query["destination"].map(Text.nfc) }

    /// The URL of a page for the same period and destination, with further parameters.
    func link(_ path: String, _ selection: PeriodSelection, _ more: Form = [:], destination: String? = nil) -> String {
        (selection.form + ["destination": destination ?? self.destination] + more).link(path)
    }
}
