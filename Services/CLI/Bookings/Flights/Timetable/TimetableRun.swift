import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

/// Implements `bookings flight schedule --file`, which compares a timetable with the stored flights and sends the
/// differences.
struct TimetableRun {
    /// Under a tariff, each reply waits for pricing, which prices all waiting flights together. With more
    /// commands in flight, a slow installation would reply so late that the client resends them.
    private static let maxCommandsInFlight = 100

    let options: TimetableOptions
    let isConfirmed: Bool
    let force: Bool
    let broker: Broker

    func run(_ path: String) async throws {
        try broker.checkScope(of: FlightSchedule.routingKey)
        let file = try await read(path)
        var plan = try await broker.withClient { client throws(ClientError) in try await compare(file, client) }
        do throws(ImportFailure) {
            try file.checkCurrency()
        } catch {
            error.show(file: path)
            throw ExitCode(error.status)
        }
        // --yes is needed to apply any file, so it does not show that the user has read the warnings.
        let asks = isConfirmed && !force && plan.hasChangesWithWarnings && plan.count(.problem) == 0
        if asks {
            if broker.json { plan.writeJSON(isApplied: false) } else { plan.writeChanges() }
            plan.writeWarnings()
            try ConfirmationPrompt.requireConsent("Apply the timetable anyway?", option: "--force", broker)
            // Flights may have changed or sold seats while the question was open.
            plan = try await broker.withClient { client throws(ClientError) in try await compare(file, client) }
        }
        let isApplied = isConfirmed && plan.count(.problem) == 0
        if isApplied { try await broker.withClient { client throws(ClientError) in try await apply(&plan, client) } }
        if broker.json {
            plan.writeJSON(isApplied: isApplied)
            plan.writeWarnings()
        } else {
            if !asks {
                plan.writeChanges()
                plan.writeWarnings()
            }
            plan.writeResult()
            Output.standard.line(conclusion(plan, isApplied: isApplied))
        }
        if plan.count(.problem) > 0 { throw ExitCode(1) }
    }

    private func read(_ path: String) async throws -> TimetableFile {
        do {
            let file = try ImportFile(path)
            let timetable = try await TimetableFile(file, options)
            file.printNotes(timetable.notes)
            return timetable
        } catch let failure as ImportFailure {
            failure.show(file: path)
            throw ExitCode(failure.status)
        }
    }

    private func compare(_ file: TimetableFile, _ client: BookingClient) async throws(ClientError)
        -> TimetablePlan
    {
        guard
            case .answered(let list) = try await client.ask(DestinationsQuery.includingTests(), timeout: broker.timeout)
        else {
            throw .unreadable("the query for the destinations was refused")
        }
        Installation.current.adopt(list)
        let queries = Set(file.rows.flatMap(\.possibleIDs)).map { FlightQuery(flightID: $0) }
        var flights: [String: Flight] = [:]
        for answer in try await client.askAll(queries, timeout: broker.timeout) {
            switch answer {
            case .answered(let flight): flights[flight.flightID] = flight
            case .failed(let reply) where reply.code == .notFound || reply.code == .invalidRequest: break
            // Stop, because treating an existing flight as new could move its passengers.
            case .failed(let reply): throw .unreadable(reply.reason)
            }
        }
        let origins = try await client.storedOrigins(
            of: file.routes, registered: list.destinations.map(\.destination), timeout: broker.timeout)
        var plan = TimetablePlan(
            file, flights: flights, destinations: list.destinations, storedOrigins: origins, force: force)
        if await !plan.fetchPrices(by: { await broker.queries(on: client).read($0) }) {
            Output.error.line("The new prices could not be looked up. Under a tariff, they need the pricing service.")
        }
        plan.warnOfMissingFares(among: try await client.flights(on: plan.routesWithoutFares, timeout: broker.timeout))
        plan.warnOfDuplicates(among: try await storedFlights(in: plan.periodsOfNewDepartures, client))
        if isConfirmed, !options.movePassengers { plan.rejectMoves() }
        return plan
    }

    private func storedFlights(in periods: [ClosedRange<Day>], _ client: BookingClient) async throws(ClientError)
        -> [Flight]
    {
        var flights: [Flight] = []
        var queries = periods.map { FlightsQuery(days: $0) }
        while let query = queries.popLast() {
            switch try await client.ask(query, timeout: broker.timeout) {
            case .answered(let page):
                flights += page.flights
                if let next = page.next { queries.append(FlightsQuery(days: query.days, after: next)) }
            case .failed(let reply):
                Output.error.line("The check for duplicate flights is incomplete. \(reply.reason).")
            }
        }
        return flights
    }

    /// Sends the changes. A row can still be refused if its flight has changed since the comparison.
    private func apply(_ plan: inout TimetablePlan, _ client: BookingClient) async throws(ClientError) {
        do throws(ClientError) {
            for indices in plan.batches {
                let commands = indices.compactMap { plan.entries[$0].changes }
                let answers = try await client.askAll(
                    commands, maxInFlight: Self.maxCommandsInFlight, timeout: broker.options.commandTimeout)
                for (index, answer) in zip(indices, answers) { plan.entries[index].record(answer) }
            }
        } catch {
            Output.error.line("Some rows may have been applied. Run the command again to apply the remaining rows.")
            if case .noAnswer = error { Output.error.line(Broker.waitForPricing) }
            throw error
        }
    }

    private func conclusion(_ plan: TimetablePlan, isApplied: Bool) -> String {
        if plan.count(.problem) > 0 {
            return isApplied ? "The rows with problems were refused. The other rows are applied." : "Nothing was sent."
        }
        if !plan.entries.contains(where: \.isChange) { return "There is nothing to change." }
        if isApplied { return "The timetable is applied." }
        var options = ["--yes"]
        if !self.options.movePassengers, plan.entries.contains(where: { $0.movedSeats > 0 }) {
            options.append("--move-passengers")
        }
        if !force, !broker.canAsk, plan.hasChangesWithWarnings { options.append("--force") }
        return "Nothing has happened yet: add \(options.joined(separator: " and "))."
    }
}
