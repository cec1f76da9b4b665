import CarameloCCrypto
import CarameloLocking
import Glibc

/// A dedicated thread that runs the jobs of connection actors, and polls their sockets between jobs.
///
/// The C clients block and are not thread-safe. An actor with this executor confines such a client to one thread, and
/// keeps its waits off Swift's cooperative pool. A new job wakes the thread at once through a pipe. Tasks may prefer
/// this executor too, to use a connection without changing threads.
///
/// Other jobs of the actor can run between a call of `withCheckedContinuation` and its body. A task must therefore test
/// the condition that it waits for inside that body, or it can miss the change and wait forever.
///
/// The conformance to `Sendable` is unchecked. A lock guards the mutable state, and all other properties are set before
/// the thread starts.
package final class ConnectionThread: SerialExecutor, TaskExecutor, @unchecked Sendable {
    /// A socket to wait for, and an action for when it is readable.
    package struct Watch: Sendable {
        let socket: Int32
        let interval: Int32
        let onReady: @Sendable () -> Void

        /// - Parameters:
        ///   - socket: the file descriptor to wait for.
        ///   - interval: milliseconds after which `onReady` is called even if nothing arrived, however busy the thread
        ///     is. Heartbeats and timeouts depend on it.
        ///   - onReady: called on the thread when any watched socket is readable or the interval is over.
        package init(socket: Int32, interval: Int32, onReady: @escaping @Sendable () -> Void) {
            self.socket = socket
            self.interval = interval
            self.onReady = onReady
        }
    }

    private struct State {
        var jobs: [UnownedJob] = []
        /// The watches, keyed by the watching object.
        var watches: [ObjectIdentifier: Watch] = [:]
        var isStopped = false
        var isWoken = false
    }

    /// The signals that a failing thread raises. A Swift trap raises SIGILL on x86-64, and SIGTRAP on ARM.
    package static let crashSignals = [SIGILL, SIGTRAP, SIGSEGV, SIGBUS, SIGFPE, SIGABRT]

    private let state = Locked(State())
    /// A pipe to which other threads write in order to wake this thread.
    private let wakeUp: (read: Int32, write: Int32)

    /// Starts the thread.
    /// - Parameter name: shown by tools such as `top -H`; at most 15 bytes are kept.
    package init(name: String) {
        // The thread is detached, so it may still use OpenSSL while the process exits. By default, OpenSSL frees its
        // global state at exit, which would crash the thread. Only the first initialization can disable that.
        OPENSSL_init_crypto(UInt64(OPENSSL_INIT_NO_ATEXIT), nil)
        var ends: [Int32] = [-1, -1]
        let pipeStatus = pipe(&ends)
        precondition(pipeStatus == 0, "cannot create a pipe (errno \(errno))")
        for end in ends {
            _ = fcntl(end, F_SETFL, O_NONBLOCK)
            _ = fcntl(end, F_SETFD, FD_CLOEXEC)
        }
        wakeUp = (ends[0], ends[1])
        let start = Unmanaged.passRetained(Start(owner: self, name: String(name.prefix(15))))
        var thread = pthread_t()
        // The stack must be large, because librabbitmq decodes up to 26,000 levels of nested headers recursively, which
        // overflows 1 MiB. Only the pages that are touched use memory.
        var attributes = pthread_attr_t()
        pthread_attr_init(&attributes)
        pthread_attr_setstacksize(&attributes, 16 << 20)
        pthread_attr_setdetachstate(&attributes, Int32(PTHREAD_CREATE_DETACHED))
        let threadStatus = pthread_create(
            &thread, &attributes,
            { argument in
                guard let argument else { return nil }
                let start = Unmanaged<Start>.fromOpaque(argument).takeRetainedValue()
                start.nameThread()
                start.owner.run()
                return nil
            }, start.toOpaque())
        pthread_attr_destroy(&attributes)
        // No connection can work without its thread, so a failure is fatal.
        precondition(threadStatus == 0, "cannot start a thread (errno \(threadStatus))")
    }

    deinit {
        close(wakeUp.read)
        close(wakeUp.write)
    }

    /// The argument of the new thread.
    private final class Start {
        let owner: ConnectionThread
        let name: String
        init(owner: ConnectionThread, name: String) {
            self.owner = owner
            self.name = name
        }

        func nameThread() {
            guard let file = fopen("/proc/thread-self/comm", "w") else { return }
            fputs(name, file)
            fclose(file)
        }
    }

    /// Replaces the socket that is watched for `watcher`; `nil` ends the watch.
    package func watch(_ watch: Watch?, for watcher: AnyObject) {
        let id = ObjectIdentifier(watcher)
        state.withLock { $0.watches[id] = watch }
        wake()
    }

    /// Ends the thread after the jobs that are already queued. Call it from the actor's `deinit`.
    package func stop() {
        state.withLock { $0.isStopped = true }
        wake()
    }

    /// Queues a job of the actor (called by the Swift runtime).
    package func enqueue(_ job: consuming ExecutorJob) {
        // The runtime doesn't retain an executor. Once queued, the job may run and release the last actor, which ends
        // the thread and frees this object before `wake` has returned.
        let retained = Unmanaged.passRetained(self)
        defer { retained.release() }
        let unowned = UnownedJob(job)
        state.withLock { $0.jobs.append(unowned) }
        wake()
    }

    /// Traps unless the caller is on this thread (called by the Swift runtime for `assumeIsolated`).
    package func checkIsolated() {
        precondition(isCurrent, "called off the connection's thread")
    }

    /// The connection thread on which the caller runs; `nil` on any other thread.
    package static var current: ConnectionThread? {
        guard let thread = pthread_getspecific(key) else { return nil }
        return Unmanaged<ConnectionThread>.fromOpaque(thread).takeUnretainedValue()
    }

    private static let key: pthread_key_t = {
        var key = pthread_key_t()
        pthread_key_create(&key, nil)
        return key
    }()

    private var isCurrent: Bool { Self.current === self }

    private func wake() {
        // The thread need not wake itself, because it checks for jobs before it waits.
        if isCurrent { return }
        let isFirst = state.withLock { state in
            defer { state.isWoken = true }
            return !state.isWoken
        }
        if isFirst { _ = write(wakeUp.write, [1], 1) }
    }

    private func run() {
        // Block signals. hiredis writes to sockets that the server may have closed, which must give an error and not a
        // fatal SIGPIPE. The signals of a crash stay unblocked, or their handler would be skipped.
        var all = sigset_t()
        sigfillset(&all)
        for number in Self.crashSignals { sigdelset(&all, number) }
        pthread_sigmask(SIG_SETMASK, &all, nil)
        pthread_setspecific(Self.key, Unmanaged.passUnretained(self).toOpaque())
        var lastPoll = ContinuousClock.now
        var lastCallback = ContinuousClock.now
        while true {
            let (jobs, watches, isStopped) = state.withLock { state in
                defer { state.jobs.removeAll(keepingCapacity: true) }
                return (state.jobs, state.watches.values, state.isStopped)
            }
            for job in jobs {
                job.runSynchronously(isolatedTo: asUnownedSerialExecutor(), taskExecutor: asUnownedTaskExecutor())
            }
            // A job usually enqueues further jobs. To save system calls, poll the sockets only when there was no job,
            // or once a millisecond.
            if !jobs.isEmpty, watches.isEmpty || .now - lastPoll < .milliseconds(1) { continue }
            if isStopped, jobs.isEmpty { return }
            let due = watches.map { lastCallback + .milliseconds($0.interval) }.min()
            let isReadable = wait(for: watches, until: jobs.isEmpty ? due : .now)
            if isReadable || due.map({ $0 <= .now }) == true {
                // Call all watchers, because they share `lastCallback`. Otherwise one busy socket would keep the
                // intervals of the other watchers from expiring.
                for watch in watches { watch.onReady() }
                lastCallback = .now
            }
            lastPoll = .now
        }
    }

    /// Waits for a socket, a wake-up or the deadline.
    /// - Returns: whether a socket is readable.
    private func wait(
        for watches: Dictionary<ObjectIdentifier, Watch>.Values, until deadline: ContinuousClock.Instant?
    ) -> Bool {
        let milliseconds = deadline.map { Int32(max(0, (($0 - .now) / .milliseconds(1)).rounded(.up))) } ?? -1
        var descriptors = [pollfd(fd: wakeUp.read, events: Int16(POLLIN), revents: 0)]
        for watch in watches { descriptors.append(pollfd(fd: watch.socket, events: Int16(POLLIN), revents: 0)) }
        let ready = poll(&descriptors, nfds_t(descriptors.count), milliseconds)
        let isWoken = descriptors[0].revents != 0
        if isWoken {
            var byte: UInt8 = 0
            _ = read(wakeUp.read, &byte, 1)
            state.withLock { $0.isWoken = false }
        }
        return ready > (isWoken ? 1 : 0)
    }
}
