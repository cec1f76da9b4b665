import CarameloConnections
import Glibc
import Logging

/// Writes a log line when the process crashes. Without it, an optimised program prints nothing for most traps.
enum CrashLog {
    /// Set once, before the handlers are installed.
    nonisolated(unsafe) private static var logger: Logger?

    static func install(_ logger: Logger) {
        self.logger = logger
        for number in ConnectionThread.crashSignals { signal(number) { CrashLog.handle($0) } }
    }

    private static func handle(_ number: Int32) {
        // Logging is not async-signal-safe. If it deadlocks, the alarm ends the process.
        for crash in ConnectionThread.crashSignals { signal(crash, SIG_DFL) }
        var none = sigset_t()
        pthread_sigmask(SIG_SETMASK, &none, nil)
        alarm(2)
        logger?.critical("crashed", metadata: ["signal": "\(String(cString: strsignal(number)))", "stack": "\(stack)"])
        raise(number)
        // The first process of a container ignores signals for which it has no handler.
        _exit(128 + number)
    }

    /// The return addresses in the form `FILE(+OFFSET)`, for addr2line. Swift's Glibc module omits execinfo.h.
    private static var stack: String {
        typealias Addresses = UnsafeMutablePointer<UnsafeRawPointer?>
        typealias Collect = @convention(c) (Addresses, Int32) -> Int32
        typealias Describe = @convention(c) (Addresses, Int32) -> UnsafePointer<UnsafePointer<CChar>>?
        guard let collect = dlsym(nil, "backtrace"), let describe = dlsym(nil, "backtrace_symbols") else { return "" }
        var addresses = [UnsafeRawPointer?](repeating: nil, count: 16)
        let count = unsafeBitCast(collect, to: Collect.self)(&addresses, Int32(addresses.count))
        guard let lines = unsafeBitCast(describe, to: Describe.self)(&addresses, count) else { return "" }
        let frames = UnsafeBufferPointer(start: lines, count: Int(count)).map { String(cString: $0) }
        return frames.compactMap { $0.split(separator: "/").last?.prefix { $0 != " " } }.joined(separator: " ")
    }
}
