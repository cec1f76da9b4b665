import ArgumentParser
import CarameloContract
import CarameloRuntime

/// The service that decides prices. It applies the tariff to flights, and calculates the total of each
/// `booking.accepted`. It is stateless, because each message contains everything that the calculation needs.
@main
struct Pricing: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pricing",
        abstract: "Applies the tariff to flights, and calculates the totals of accepted bookings and quotes.",
        discussion: Settings.help(port: 8082),
        version: Contract.version)

    func run() async {
        await runService("pricing", defaultPort: 8082) { service in
            let prices = Prices(currency: CurrencyMismatch(service))
            return ServicePlan([
                Subscription(
                    each: QueueName.pricingAccepted, reading: BookingAccepted.init(bodyOf:), thread: .publisher,
                    handle: prices.price),
                Subscription(QueueName.pricingQuotes, handlers: prices.queryHandlers),
                Subscription(healthOf: .pricing, service),
            ])
        }
    }
}

/// The message handlers of pricing. A price has the currency of its input message, so a wrong `CURRENCY` setting is
/// only logged.
private struct Prices: Sendable {
    let currency: CurrencyMismatch

    var queryHandlers: [Handler] {
        [
            Handler(\.quoteFared, quote),
            Handler(\.tariffOffers) { $0.reply($0.message.offers) },
            Handler(\.tariffSteps) {
                .done(replies: Reply.to($0.delivery, $0.message.prices, asked: RoutingKey.queryPrices))
            },
            Handler(\.tariffComparison) {
                .done(replies: Reply.to($0.delivery, $0.message.preview, asked: RoutingKey.queryTariffPreview))
            },
        ]
    }

    func price(_ event: ReceivedEvent<BookingAccepted>) -> Disposition {
        let accepted = event.message
        currency.check(accepted.currency)
        return .done([.event(BookingPriced(accepted, price: accepted.price), causedBy: event.delivery)])
    }

    private func quote(_ query: Received<QuoteFared>) -> Disposition {
        currency.check(query.message.currency)
        return .done(replies: Reply.to(query.delivery, query.message.quote, asked: RoutingKey.queryQuote))
    }
}
