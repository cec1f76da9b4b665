/// Lets one replica at a time begin to consume a queue. The broker's single active consumer would do that, but it is
/// an argument of the queue, and those of an existing queue can't be changed.
package protocol ConsumerLease: Sendable {
    /// Begins a new term. Messages of earlier terms are refused from then on.
    /// - Parameters:
    ///   - unusedFor: for how long no term must have begun or been renewed.
    ///   - released: a term that the caller has ended itself. If that is the latest term, there is no wait.
    /// - Returns: the term, which is greater than all before; `nil` if the lease is in use.
    func acquire(_ queue: String, unusedFor: Duration, released: Int?) async throws -> Int?

    /// Notes that a term's consumer is alive.
    func renew(_ queue: String, term: Int) async throws

    /// The fingerprints of the latest stored messages, by which redeliveries are recognised.
    func fingerprints(of queue: String) async throws -> [Int]

    /// Deletes the fingerprints of acknowledged messages, unless further messages have been stored since.
    func forget(_ fingerprints: [Int], of queue: String, term: Int) async throws
}
