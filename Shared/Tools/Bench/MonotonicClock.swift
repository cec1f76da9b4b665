import Dispatch
import Foundation

/// The current time of the monotonic clock, in nanoseconds.
var monotonicNow: UInt64 { DispatchTime.now().uptimeNanoseconds }

/// Runs blocking code on its own thread.
func onThread<Value: Sendable>(_ body: @escaping @Sendable () throws -> Value) async throws -> Value {
    try await withCheckedThrowingContinuation { done in
        Thread.detachNewThread { done.resume(with: Result { try body() }) }
    }
}

/// Waits until a socket is readable, or until the monotonic clock reaches `end`. Uses pselect(2), because poll(2) has a
/// resolution of only milliseconds.
func wait(for socket: Int32, until end: UInt64) {
    let now = monotonicNow
    guard end > now else { return }
    var limit = timespec(tv_sec: Int((end - now) / 1_000_000_000), tv_nsec: Int((end - now) % 1_000_000_000))
    var sockets = fd_set()
    withUnsafeMutableBytes(of: &sockets) { $0[Int(socket) / 8] |= 1 << UInt8(socket % 8) }
    pselect(socket + 1, &sockets, nil, nil, &limit, nil)
}
