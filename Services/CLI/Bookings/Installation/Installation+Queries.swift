import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

extension QueryClient {
    /// Queries the installation's currency and time zone, unless they are known or the query has already failed. A
    /// failure is recorded, but is not an error.
    func fetchInstallation() async {
        let installation = Installation.current
        if installation.isKnown || installation.hasQueryFailed { return }
        let reply = await ask(
            RoutingKey.queryDestinations, DestinationsQuery(after: ""), as: DestinationList.self,
            servedFrom: QueueName.intakeQueries)
        if case .success(let list) = reply { installation.adopt(list) } else { installation.recordMissingReply() }
    }

    /// Fetches all destinations; nil if a query fails. The replies also set the installation's currency and time zone.
    func destinations() async -> [Destination]? {
        var destinations: [Destination] = []
        var after: String? = ""
        while let cursor = after {
            guard let page = await read(DestinationsQuery.includingTests(after: cursor)) else {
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
    /// Like ``QueryClient/fetchInstallation()``, but for output that would be wrong in another time zone.
    func requireInstallation(by client: BookingClient) async throws(ClientError) {
        if Installation.current.isKnown { return }
        switch try await client.ask(DestinationsQuery(after: ""), timeout: timeout) {
        case .answered(let list): Installation.current.adopt(list)
        case .failed(let reply): throw .unreadable(reply.reason)
        }
    }

    /// Like ``QueryClient/destinations()``, but for a command that can't be sent without the reply. It uses the timeout
    /// for commands.
    func requiredDestinations(by client: BookingClient) async throws(ClientError) -> [Destination]? {
        await QueryClient(client, deadline: .now + options.commandTimeout, scope: scope).destinations()
    }

    /// Connects, and fetches the destinations.
    /// - Parameters:
    ///   - missing: the information that is needed, for the error message, such as "the currency".
    ///   - advice: tells the user how to write the value so that it needs no query.
    /// - Throws: status 2 if booking-intake does not reply.
    func requireDestinations(for missing: String, advice: String) async throws -> [Destination] {
        if let found = try await withClient({ client throws(ClientError) in try await requiredDestinations(by: client) }
        ) {
            return found
        }
        Output.error.line("bookings: booking-intake has not answered, so \(missing) is unknown. Nothing was sent.")
        Output.error.line(advice)
        throw ExitCode(2)
    }

    /// Fetches the installation's currency and time zone for a dry run, which must also work without a broker. If there
    /// is no reply, the currency is taken from `CURRENCY` or its default.
    /// - Returns: whether booking-intake has replied.
    func fetchInstallationIfReachable() async -> Bool {
        if let addresses = try? BrokerAddresses.find(option: options.url) {
            let client = BookingClient(addresses: addresses, name: name)
            if (try? await client.connect(timeout: timeout, retries: false)) != nil {
                await queries(on: client).fetchInstallation()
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
