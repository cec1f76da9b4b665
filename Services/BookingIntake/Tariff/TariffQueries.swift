import CarameloContract
import CarameloPostgres
import CarameloRuntime
import CarameloTime

/// Handles the queries about the tariff. Those that need its rules applied are forwarded to pricing with all inputs.
struct TariffQueries: Sendable {
    let database: Database
    /// The installation's time zone, in which a new tariff would be read.
    let clock: LocalClock

    var handlers: [Handler] {
        [
            Handler(\.queryTariff) { $0.reply(try await read().stored.tariff) },
            Handler(\.queryTariffRevision, revision), Handler(\.queryPrices, prices),
            Handler(\.queryTariffPreview, preview),
        ]
    }

    private func read(revision: Int = .max) async throws -> (stored: StoredTariff, now: Timestamp) {
        try await database.inStatements { connection throws(PostgresError) in
            try TariffRows.read(revision: revision, on: connection)()
        }
    }

    private func revision(_ query: Received<TariffRevisionQuery>) async throws -> Disposition {
        let wanted = query.message.revision
        let stored = try await read(revision: wanted ?? .max).stored
        if let wanted, wanted != stored.tariff.revision {
            throw CommandReply.failed(.notFound, "no revision \(wanted)")
        }
        let outdated = try await database.run(OfferRows.summary)[0].int("offers")
        return query.reply(TariffRevision(tariff: stored.tariff, at: stored.at, by: stored.by, outdated: outdated))
    }

    private func prices(_ query: Received<PricesQuery>) async throws -> Disposition {
        let flights = query.message.flights
        let names = Set(flights.map(\.destination) + flights.compactMap(\.origin))
        let places = try await DestinationRows.find(Array(names), in: database)
        let (stored, now) = try await read()
        let bases = try flights.map { flight in
            guard let destination = places[flight.destination] else {
                throw CommandReply.failed(.unknownDestination, "'\(flight.destination)' is not registered")
            }
            let zone = flight.origin.flatMap { places[$0]?.timeZone }
            return stored.basis(of: flight, originZone: zone, destination: destination.fare)
        }
        if stored.tariff.rules.isEmpty { return query.reply(PriceList(flights: bases.map(\.pricesWithoutRules))) }
        var task = PricingTask(tariff: stored.tariff, now: now, flights: bases)
        task.includesFuture = query.message.includesFuture
        return forward(task, as: RoutingKey.tariffSteps, for: query.delivery)
    }

    /// Compares a page of the coming flights. The first page also has the destinations without flights.
    private func preview(_ query: Received<TariffPreviewQuery>) async throws -> Disposition {
        let (command, cursor) = (query.message.command, query.message.after.flatMap { FlightCursor($0) })
        if cursor == nil {
            let problems = try await database.inStatements { connection throws(PostgresError) in
                try command.unknownPlaces(on: connection)
            }
            guard problems.isEmpty else { throw CommandReply.invalid(problems) }
        }
        var (stored, now) = try await read()
        if let replaces = command.replaces, replaces != stored.tariff.revision {
            throw CommandReply.tariffChanged(from: replaces, to: stored.tariff.revision)
        }
        stored.clock = clock
        let page: PostgresStatement = """
            (f.departs_at, f.flight_id) > (\(time: cursor?.departsAt ?? now), \(cursor?.flightID ?? ""))
                AND f.cancelled_at IS NULL
            ORDER BY f.departs_at, f.flight_id LIMIT \(constant: PricingTask.maxFlights)
            """
        let flights = try await database.run(SeatedFlight.select(where: page, held: "0", steps: "NULL::text"))
            .map(SeatedFlight.init)
        var bases = flights.map(stored.basis)
        if cursor == nil {
            let hasNoFlights: PostgresStatement =
                "(SELECT true FROM flights f WHERE f.destination = destinations.destination LIMIT 1) IS NULL"
            bases += try await database.run(DestinationRows.select(where: hasNoFlights))
                .map { stored.basis(of: try Destination($0)) }
        }
        var task = PricingTask(tariff: stored.tariff, now: now, flights: bases)
        task.proposed = command.tariff(revision: stored.tariff.revision + 1)
        if flights.count == PricingTask.maxFlights {
            task.next = flights.last.map { FlightCursor(after: $0.stored).text }
        }
        return forward(task, as: RoutingKey.tariffComparison, for: query.delivery)
    }

    private func forward(_ task: PricingTask, as key: String, for query: Delivery) -> Disposition {
        .done([.between(services: key, task, causedBy: query, replyTo: ReplyAddress(query))])
    }
}

extension PriceBasis {
    fileprivate var pricesWithoutRules: FlightPrices {
        let destination = FareAmounts(baseFare: baseFare, tax: tax, petTax: petTax)
        let step = PriceStep(destination).replacing { flight[keyPath: $0.inPricedFlight] }
        return FlightPrices(
            periods: [.init(from: nil, steps: [step])], takesDestinationFare: flight.baseFare == nil,
            takesDestinationTax: flight.tax == nil)
    }
}
