import CarameloContract

extension PublisherSet: Answerable {
    /// After a successful reply, every later sale, hold and quote has the new terms.
    public typealias Reply = CommandReply
    /// The routing key, `publisher.set`.
    public static var routingKey: String { RoutingKey.publisherSet }
}

extension PublishersQuery: Answerable {
    package typealias Reply = PublisherList
    package static var routingKey: String { RoutingKey.queryPublishers }
}

extension HoldersQuery: Answerable {
    package typealias Reply = HolderList
    package static var routingKey: String { RoutingKey.queryHolders }
}
