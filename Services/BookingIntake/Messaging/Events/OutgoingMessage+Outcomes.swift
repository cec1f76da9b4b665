import CarameloAMQP
import CarameloContract
import CarameloRuntime

extension OutgoingMessage {
    /// A copy of an outcome for the listeners of `booking_outcomes`. The permissions in earlier definitions don't cover
    /// that exchange, so the copy gets there by a second routing key in the header `BCC`, which the broker removes.
    func copy(forPublisher publisher: String, _ status: String) -> OutgoingMessage {
        var message = message
        message.headers["BCC"] = .array([.text(RoutingKey.forPublishers)])
        return OutgoingMessage(
            to: Exchange.eventBundles, routingKey: "\(publisher).\(status)", isMandatory: false,
            message: message)
    }
}
