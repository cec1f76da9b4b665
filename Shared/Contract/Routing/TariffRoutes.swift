/// The section of ``RouteTable`` for the tariff and the publishers' terms.
package struct TariffRoutes: Sendable {
    package let tariffSet = TypedRoute(
        .command, RoutingKey.tariffSet, TariffSet.read, to: QueueName.intakeChanges, from: [.operator],
        documentation: .init(
            title: "Tariff", summary: "Replace the rules by which seats are priced.",
            details: """
                A rule has a unique `name`, any conditions, and at least one effect. It matches a sale if all of its
                conditions hold. A sale without a flight matches only rules whose conditions are `destination`,
                `sold_from` or `sold_until`. A destination for tests matches only rules that name it.

                1. Each amount is the flight's own, else that of the last matching rule that has it, else the
                   destination's. `tax_percent` and `promotion` are those of the last matching rule that has them, else
                   0 and 10.
                2. The `percent` of all matching rules are added, and the sum is kept between −90 and 900. Unless it is
                   0, the fare changes by it, and is rounded half up to a multiple of `round_to`.
                3. `tax_percent` of that fare is added to the tax, and the promotion deducts `promotion` per cent of
                   that fare. Both are rounded half up. No amount exceeds 10^15.

                The reply has the new `revision`. It arrives when pricing has priced all flights, also if the command is
                repeated; until then, a flight may have its former price. `message_id` works as in `destination.set`.
                The command is refused in these cases:

                - `invalid_request`: a rule is invalid, has an empty range, or names a place that is neither a
                  destination nor a flight's origin; or the rules have more than 20 different values of `load_above`.
                - `tariff_changed`: `replaces` is not the stored revision.
                """))

    package let publisherSet = TypedRoute(
        .command, RoutingKey.publisherSet, PublisherSet.read, to: QueueName.intakeChanges, from: [.operator],
        documentation: .init(
            title: "Publisher's terms", summary: "Set whether a publisher has the promotion, and how much it may hold.",
            details: """
                Under a routing key with the publisher's name, the promotion is 0 %, also in holds and quotes, until
                `promotion` is true. Keys without a name always have the promotion. `hold_seats` replaces
                `HOLD_MAX_SEATS` for that name; a lower limit leaves the existing holds in place.

                An omitted field keeps its value, and `remove` removes `hold_seats`. `message_id` works as in
                `destination.set`.
                """))

    package let queryPublishers = TypedRoute(
        .query, RoutingKey.queryPublishers, PublishersQuery.read, to: QueueName.intakeAftersalesQueries,
        from: [.operator],
        documentation: .init(
            title: "Publisher list query", summary: "List the publishers' terms and held seats.", isInternal: true))

    package let queryHolders = TypedRoute(
        .query, RoutingKey.queryHolders, HoldersQuery.read, to: QueueName.intakeAftersalesQueries,
        from: .clerkAndOperator,
        documentation: .init(
            title: "Holder list query", summary: "List who holds seats on a flight.", isInternal: true))

    package let queryTariff = TypedRoute(
        .query, RoutingKey.queryTariff, TariffQuery.read, to: QueueName.intakeQueries, from: [.operator],
        documentation: .init(
            title: "Tariff query", summary: "Get the rules by which seats are priced.",
            details: "An installation whose tariff has never been set has revision 0, and no rules."))

    package let queryTariffRevision = TypedRoute(
        .query, RoutingKey.queryTariffRevision, TariffRevisionQuery.read, to: QueueName.intakeAftersalesQueries,
        from: [.operator],
        documentation: .init(
            title: "Tariff revision query", summary: "Get a current or former tariff with its author.", isInternal: true
        ))

    package let queryTariffPreview = TypedRoute(
        .query, RoutingKey.queryTariffPreview, TariffPreviewQuery.read, to: QueueName.intakeSearches, from: [.operator],
        documentation: .init(
            title: "Tariff preview query", summary: "Find out which prices a tariff would change.", isInternal: true))

    package let queryPrices = TypedRoute(
        .query, RoutingKey.queryPrices, PricesQuery.read, to: QueueName.intakeSearches, from: [.operator],
        documentation: .init(
            title: "Price step query", summary: "Get the price steps of stored or planned flights.", isInternal: true))

    package let tariffOffers = TypedRoute(
        .query, RoutingKey.tariffOffers, PricingTask.read, to: QueueName.pricingQuotes,
        documentation: .init(
            title: "Offers requested", summary: "From booking-intake to pricing: compute the offers of flights."))

    package let tariffSteps = TypedRoute(
        .query, RoutingKey.tariffSteps, PricingTask.read, to: QueueName.pricingQuotes,
        documentation: .init(
            title: "Price steps requested",
            summary: "From booking-intake to pricing: `query.prices`, with the tariff and the destinations' amounts."))

    package let tariffComparison = TypedRoute(
        .query, RoutingKey.tariffComparison, PricingTask.read, to: QueueName.pricingQuotes,
        documentation: .init(
            title: "Tariffs to compare",
            summary: "From booking-intake to pricing: `query.tariff_preview`, with the tariff and a page of flights."))
}
