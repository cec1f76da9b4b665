import CarameloContract

extension TariffSet: Answerable {
    /// A successful reply has the new revision, and arrives when the new prices are on sale.
    public typealias Reply = CommandReply
    /// The routing key, `tariff.set`.
    public static var routingKey: String { RoutingKey.tariffSet }
}

extension TariffQuery: Answerable {
    /// The current tariff.
    public typealias Reply = Tariff
    /// The routing key, `query.tariff`.
    public static var routingKey: String { RoutingKey.queryTariff }
}

extension TariffRevisionQuery: Answerable {
    package typealias Reply = TariffRevision
    package static var routingKey: String { RoutingKey.queryTariffRevision }
}

extension TariffPreviewQuery: Answerable {
    package typealias Reply = TariffPreview
    package static var routingKey: String { RoutingKey.queryTariffPreview }
}

extension PricesQuery: Answerable {
    package typealias Reply = PriceList
    package static var routingKey: String { RoutingKey.queryPrices }
}
