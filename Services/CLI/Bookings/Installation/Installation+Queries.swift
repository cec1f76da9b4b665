import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

extension QueryClient {
    /// Asks for the installation's currency and time zone, unless they are known. A command can do without an answer.
    func fetchInstallation() async {
        let installation = Installation.current
        if installation.isKnown || installation.hasQueryFailed { return }
        let reply = await ask(
            RoutingKey.queryDestinations, DestinationsQuery(after: ""), as: DestinationList.self,
            servedFrom: QueueName.intakeQueries)
        if case .success(let list) = reply { installation.adopt(list) } else { installation.recordMissingReply() }
    }

    /// All destinations; nil if a page is missing. The replies also describe the installation.
    func destinations() async -> [Destination]? {
        var destinations: [Destination] = []
        var after: String? = ""
        while let cursor = after {
            guard let page = await read(DestinationsQuery(after: cursor)) else {
                Installation.current.recordMissingReply()
                return nil
            }
            Installation.current.adopt(page)
            destinations += page.destinations
            after = page.next
        }
        return destinations
    }
}

extension Broker {
    /// Like ``QueryClient/destinations()``, for a value that can't be sent without the answer. It waits as long as
    /// for a command's reply.
    func requiredDestinations(by client: BookingClient) async throws(ClientError) -> [Destination]? {
        await QueryClient(client, deadline: .now + options.commandLimit, scope: scope).destinations()
    }

    /// Connects, and asks for the destinations.
    /// - Parameters:
    ///   - missing: what is unknown without an answer.
    ///   - advice: how to write the value so that it needs no answer.
    /// - Throws: status 2 if booking-intake does not answer.
    func requireDestinations(for missing: String, advice: String) async throws -> [Destination] {
        if let found = try await withClient({ client throws(ClientError) in try await requiredDestinations(by: client) }
        ) {
            return found
        }
        Output.error.line("bookings: booking-intake has not answered, so \(missing) is unknown. Nothing was sent.")
        Output.error.line(advice)
        throw ExitCode(2)
    }

    /// For a dry run, which also works without a broker: asks briefly, and otherwise assumes `CURRENCY` or its default.
    /// - Returns: whether the installation has answered.
    func fetchInstallationIfReachable() async -> Bool {
        if let addresses = try? BrokerAddresses.find(option: options.url) {
            let client = BookingClient(addresses: addresses, name: name)
            if (try? await client.connect(timeout: .seconds(1))) != nil {
                await lookups(on: client).fetchInstallation()
            }
            await client.close()
        }
        if Installation.current.isKnown { return true }
        Installation.current.adopt(BrokerAddresses.variable(Currency.variable).flatMap { Currency($0) } ?? .cop)
        return false
    }
}

/// A reply whose amounts or times are shown in the installation's currency or time zone.
protocol ShownInLocalUnits {}

extension Advice: ShownInLocalUnits {}
extension BookingList: ShownInLocalUnits {}
extension CommentList: ShownInLocalUnits {}
extension Flight: ShownInLocalUnits {}
extension FlightList: ShownInLocalUnits {}
extension Forecast: ShownInLocalUnits {}
