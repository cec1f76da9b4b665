/// Validates the body of a dead letter against the rules of its message type.
package enum BodyCheck {
    /// Returns the problems of a body that is sent with this routing key; empty if the body is valid.
    ///
    /// A problem of the whole message has the field `body`. With an unknown routing key, any JSON object is valid.
    package static func problems(of body: [UInt8], routingKey: String) -> [Problem] {
        if let route = RouteTable.find(routingKey)?.route { return route.problems(body) }
        do {
            _ = try JSON.object(body)
            return []
        } catch {
            return [error.problem]
        }
    }

    /// Describes the packaging that may make a body unreadable; nil if none is found. The text completes a sentence
    /// that begins with "the body".
    package static func packaging(of body: [UInt8], routingKey: String) -> String? {
        // The field names of external commands and queries are accepted in any spelling, so they cannot be the cause.
        let readsSpellings = RouteTable.find(routingKey)?.route.senders.isEmpty == false
        return Packaging.describe(body, except: readsSpellings ? .names : nil)
    }
}
