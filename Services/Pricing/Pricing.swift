import ArgumentParser
import CarameloContract
import CarameloRuntime

/// The service that performs the second step of a booking: it calculates the price for each `booking.accepted`. It is
/// stateless, because the message contains everything that the calculation needs.
@main
struct Pricing: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pricing",
        abstract: "Calculates the prices of accepted bookings and quotes, including promotions and taxes.",
        discussion: Settings.help(port: 8082),
        version: Contract.version)

    func run() async {
        await runService("pricing", defaultPort: 8082) { service in
            let prices = Prices(currency: CurrencyMismatch(service))
            return ServicePlan([
                Subscription(
                    each: QueueName.accepted, reading: BookingAccepted.init(bodyOf:), thread: .publisher,
                    handle: prices.price),
                Subscription(QueueName.quotes, handlers: [Handler(\.quoteFared, prices.quote)]),
                Subscription(healthOf: .pricing, service),
            ])
        }
    }
}

/// The message handlers of pricing. A price has the currency of its input message, so a wrong `CURRENCY` setting is
/// only logged.
private struct Prices: Sendable {
    let currency: CurrencyMismatch

    func price(_ event: ReceivedEvent<BookingAccepted>) -> Disposition {
        let accepted = event.message
        currency.check(accepted.currency)
        return .done([.event(BookingPriced(accepted, price: accepted.price), causedBy: event.delivery)])
    }

    func quote(_ query: Received<QuoteFared>) -> Disposition {
        currency.check(query.message.currency)
        return .done(replies: Reply.to(query.delivery, query.message.quote, asked: RoutingKey.queryQuote))
    }
}
