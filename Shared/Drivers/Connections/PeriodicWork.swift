/// Tells a driver that no message waits for the current task, so that the task gets only a share of the connections.
package enum PeriodicWork {
    @TaskLocal package static var isCurrent = false
}
