/// The bindings that 2.0 has moved to another queue; see ``Route/formerQueue``.
///
/// booking-intake 1.4 refuses these commands in their new queue, and every service of 1.4 declares the former bindings.
/// An upgraded installation therefore keeps the former bindings until `bookings broker setup` finds only newer ones.
package enum MovedBindings {
    /// A fanout exchange without messages, whose existence tells the services to declare the new bindings. AMQP cannot
    /// check the bindings themselves.
    package static let marker = "bookings.v2"

    /// Returns the queue to which 1.4 has bound a key; nil if the binding has not moved.
    package static func formerQueue(of key: String, on exchange: String) -> String? {
        guard exchange == Exchange.bookings, let (route, publisher) = RouteTable.find(key), publisher == nil else {
            return nil
        }
        return route.formerQueue
    }
}
