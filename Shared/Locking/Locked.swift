import Synchronization

/// A value that a mutex protects. Use it instead of `Mutex`, which can crash an optimized program.
///
/// `Mutex.withLock` is inlined, and reads the thread's id from a thread-local variable. In an async function, Swift 6.3
/// may compute that variable's address before an `await` and use it afterwards, on another thread. The mutex is then
/// locked under the wrong id, and unlocking it traps. A function that is never inlined cannot span an `await`.
@usableFromInline package struct Locked<Value>: ~Copyable, Sendable {
    @usableFromInline let mutex: Mutex<Value>

    package init(_ value: consuming sending Value) { mutex = Mutex(value) }

    /// Runs `body` with exclusive access to the value.
    @inlinable @inline(never)
    package borrowing func withLock<Result, Failure>(
        _ body: (inout sending Value) throws(Failure) -> sending Result
    ) throws(Failure) -> sending Result {
        try mutex.withLock(body)
    }
}
