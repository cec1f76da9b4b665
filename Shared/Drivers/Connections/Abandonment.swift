/// Tells a driver that another replica has received the current task's messages. A transaction is then rolled back
/// instead of continued, because the other replica may be waiting for its locks.
///
/// Task cancellation would need a separate task for each batch, and would also interrupt the jobs at a shutdown.
package enum Abandonment {
    @TaskLocal package static var isAbandoned: @Sendable () -> Bool = { false }
}
