/// Tells a driver that another replica has received the current task's messages. A transaction is then rolled back
/// instead of continued, because the other replica may be waiting for its locks.
///
/// Task cancellation would need a separate task for each batch, and would also interrupt the jobs at a shutdown.
package final class Abandonment: Sendable {
    /// The condition is wrapped in an object, because a task-local function crashes an optimised build with Swift 6.3.
    @TaskLocal package static var current: Abandonment?

    package let applies: @Sendable () -> Bool

    package init(when condition: @escaping @Sendable () -> Bool) { applies = condition }
}
