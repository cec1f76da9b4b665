/// Lets one replica at a time begin to consume a queue. The broker's single active consumer would do that, but it is
/// an argument of the queue, and those of an existing queue can't be changed.
package protocol ConsumerLease: Sendable {
    /// See ``Settings/brokerFailoverTime()``.
    var failoverTime: Duration { get }

    func status(of queue: String) async throws -> LeaseStatus

    /// Begins the next term, unless the lease was renewed or acquired since `status` was read. Messages of earlier terms
    /// are refused from then on.
    func acquire(_ queue: String, after status: LeaseStatus) async throws -> Int?

    /// Notes that a term's consumer is alive.
    /// - Returns: `false` if the term has ended.
    func renew(_ queue: String, term: Int) async throws -> Bool

    /// Ends the term `status.term`, and makes the lease at least as old as `status.age`.
    func release(_ queue: String, as status: LeaseStatus) async throws

    /// The fingerprints of the latest stored messages, by which redeliveries are recognised.
    func fingerprints(of queue: String) async throws -> [Int]

    /// Deletes the fingerprints of acknowledged messages, unless further messages have been stored since.
    func forget(_ fingerprints: [Int], of queue: String, term: Int) async throws
}

package struct LeaseStatus: Sendable {
    package var term: Int
    /// The time since the last renewal.
    package var age: Duration
    /// Set if the term was released: how many consumers of lost nodes the broker counted then. They hold no messages.
    package var lostConsumers: Int?

    package init(term: Int, age: Duration, lostConsumers: Int?) {
        self.term = term
        self.age = age
        self.lostConsumers = lostConsumers
    }
}
