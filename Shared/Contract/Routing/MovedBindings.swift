/// The bindings that an upgraded broker may still have to another queue; see ``Route/formerQueue``.
///
/// Whoever declares the topology declares the marker, binds the new queue, and only then unbinds the former queue, so
/// that every command has a queue at all times.
package enum MovedBindings {
    /// A fanout exchange without messages, without which replicas of 2.0 declare the former bindings again.
    package static let marker = "bookings.v2"

    /// Returns the queue from which a key must be unbound; nil if its binding has never moved.
    package static func formerQueue(of key: String, on exchange: String) -> String? {
        guard exchange == Exchange.bookings, let (route, publisher) = RouteTable.find(key), publisher == nil else {
            return nil
        }
        return route.formerQueue
    }
}
