import CarameloContract
import CarameloManagement

extension Inventory {
    /// The bindings that still lead to a former queue; see ``MovedBindings``.
    var formerBindings: [Definition] {
        ShippedDefinitions.all.compactMap { shipped in
            guard let queue = MovedBindings.formerQueue(of: shipped.fields.routingKey, on: shipped.fields.source),
                let former = self[shipped.setting("destination", to: queue)]
            else { return nil }
            return Definition(.binding, former.json)
        }
    }
}

extension VirtualHost {
    /// Call this method only when the new bindings exist, so that every command has a queue at all times.
    func deleteFormerBindings() throws {
        for binding in try inventory().formerBindings.map(\.fields) {
            do throws(BrokerAPI.Failure) {
                try api.send(
                    "DELETE",
                    ["bindings", name, "e", binding.source, "q", binding.destination, binding.text("properties_key")])
            } catch {
                // A service may have deleted the binding in the meantime.
                guard error.status == 404 else { throw error }
            }
        }
    }
}
