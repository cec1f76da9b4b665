import CarameloHarness
import Foundation

/// Runs the replicas of the services, and restarts a replica shortly after it exits, as Kubernetes would.
actor Supervisor {
    /// Identifies a replica across the restarts of its process.
    struct Replica: Hashable, Sendable, CustomStringConvertible {
        let service: String
        let index: Int

        var description: String { "\(service)/\(index)" }
    }

    private struct State {
        var process: ServiceProcess?
        /// The signal with which the nemesis ended the process.
        var signal: Int32?
        /// Additional settings for this replica, which apply from its next start.
        var environment: [String: String] = [:]
        /// An executable that replaces the service's executable from the replica's next start.
        var binary: String?
        /// When the previous process ended.
        var ended: ContinuousClock.Instant?
    }

    private let folder: String
    private let binaries: [String: String]
    private let environments: [Replica: [String: String]]
    private var states: [Replica: State] = [:]
    private var isStopping = false

    /// The number of processes killed by the nemesis.
    private(set) var kills = 0
    /// The number of processes that killed themselves with SIGKILL, as they do at crash points.
    private(set) var selfKills = 0
    /// The processes that exited for no known reason, with the last lines of their logs. These include stuck services,
    /// which exit in order to be restarted.
    private(set) var unexpectedExits: [String] = []
    /// The unexpected exits that were caused by a signal.
    private(set) var crashes: [String] = []

    /// - Parameters:
    ///   - folder: the working folder of the services, with their logs.
    ///   - binaries: executables that run instead of the services, by service.
    ///   - environments: the replicas with their settings.
    init(in folder: String, binaries: [String: String], environments: [Replica: [String: String]]) {
        self.folder = folder
        self.binaries = binaries
        self.environments = environments
    }

    /// Starts all replicas.
    func start() {
        for replica in environments.keys {
            states[replica] = State()
            Task { await keepRunning(replica) }
        }
    }

    private func keepRunning(_ replica: Replica) async {
        let service = replica.service
        while !isStopping {
            var delay = Duration.milliseconds(300)
            do {
                let process = try ServiceProcess(
                    service, binary: states[replica]?.binary ?? binaries[service],
                    environment: (environments[replica] ?? [:]).merging(states[replica]?.environment ?? [:]) { $1 },
                    in: folder, label: "\(service)-\(replica.index)")
                states[replica]?.process = process
                states[replica]?.signal = nil
                let status = await process.ended()
                states[replica]?.ended = .now
                if !isStopping, !isExplained(status, by: states[replica]?.signal) {
                    unexpectedExits.append("\(replica) exited unexpectedly with \(status): \(process.lastLines)")
                    if status < 0 { crashes.append("\(replica) was ended by signal \(-status): \(process.lastLines)") }
                    delay = .seconds(2)
                }
            } catch {
                unexpectedExits.append("\(replica) could not be started: \(error)")
                delay = .seconds(2)
            }
            try? await Task.sleep(for: delay)
        }
    }

    private func isExplained(_ status: Int32, by signal: Int32?) -> Bool {
        if status == -SIGKILL, signal != SIGKILL { selfKills += 1 }
        // SIGTERM kills a process that has not installed its handler yet. A process may also exit on an earlier
        // SIGTERM just before it is killed, so either signal explains a clean exit.
        let hasTerminated = status == 0 || status == -SIGTERM
        let hasEndedOnSignal = signal != nil && hasTerminated
        return status == -SIGKILL || hasEndedOnSignal
    }

    /// Sends a signal to the replica's current process.
    func signal(_ number: Int32, to replica: Replica) {
        guard let process = states[replica]?.process, process.isRunning else { return }
        process.signal(number)
        if number == SIGKILL, states[replica]?.signal != SIGKILL { kills += 1 }
        if number == SIGKILL || number == SIGTERM { states[replica]?.signal = number }
    }

    /// Stops a replica with a signal, and waits until its successor is ready. A replica that is still running after 20
    /// s is killed.
    /// - Parameters:
    ///   - number: SIGTERM or SIGKILL.
    ///   - binary: a new executable for this replica.
    ///   - environment: new settings for this replica.
    /// - Returns: the seconds until the old process had exited, and from then until the new process was ready. The
    ///   second value is nil if the start took longer than `limit`.
    @discardableResult
    func restart(
        _ replica: Replica, by number: Int32 = SIGTERM, binary: String? = nil, environment: [String: String]? = nil,
        readyWithin limit: Duration = .seconds(20)
    ) async -> (ending: Double, starting: Double?) {
        if let binary { states[replica]?.binary = binary }
        if let environment { states[replica]?.environment = environment }
        let old = states[replica]?.process
        let begin = ContinuousClock.now
        signal(number, to: replica)
        // The chart, the Compose project and the systemd unit allow the same grace period.
        let isReplaced = await isTrue(within: .seconds(30)) { states[replica]?.process !== old }
        if !isReplaced, !isStopping {
            unexpectedExits.append("\(replica) was killed 30 s after SIGTERM: \(old?.lastLines ?? "")")
            signal(SIGKILL, to: replica)
        }
        let isStarted = await isTrue(within: limit) {
            guard let new = states[replica]?.process, new !== old else { return false }
            return await isReady(new)
        }
        let ended = states[replica]?.ended ?? .now
        return ((ended - begin) / .seconds(1), isStarted ? (.now - ended) / .seconds(1) : nil)
    }

    private func isTrue(within limit: Duration, _ condition: () async -> Bool) async -> Bool {
        let end = ContinuousClock.now + limit
        while !isStopping {
            // The condition is tested before the deadline, because this process may have been suspended past the
            // deadline.
            if await condition() { return true }
            guard .now < end, (try? await Task.sleep(for: .milliseconds(100))) != nil else { break }
        }
        return false
    }

    /// Restarts the replicas that have additional settings, without these settings.
    func resetEnvironments() async {
        for replica in states.keys where states[replica]?.environment.isEmpty == false {
            await restart(replica, environment: [:])
        }
    }

    /// Resumes all processes that were stopped with SIGSTOP.
    func resume() { for replica in states.keys { signal(SIGCONT, to: replica) } }

    var replicas: [Replica] { states.keys.sorted { "\($0)" < "\($1)" } }

    /// The replica's current or most recent process.
    func process(of replica: Replica) -> ServiceProcess? { states[replica]?.process }

    /// The service name and the process id of each replica.
    var processes: [(name: String, processes: [Int32])] {
        states.compactMap { replica, state in state.process.map { (replica.service, [$0.id]) } }
    }

    /// Waits until all replicas are ready.
    /// - Throws: ``TestFailure`` with the reason, if a replica is not ready within `limit`.
    func ready(within limit: Duration) async throws {
        let end = ContinuousClock.now + limit
        for replica in replicas {
            while true {
                if let process = states[replica]?.process, await isReady(process) { break }
                guard ContinuousClock.now < end else {
                    let reason = await reason(replica)
                    throw TestFailure("\(replica) is not ready: \(reason)")
                }
                try await Task.sleep(for: .milliseconds(100))
            }
        }
    }

    private func isReady(_ process: ServiceProcess) async -> Bool {
        guard process.isRunning else { return false }
        return (try? await process.get("readyz").status) == 200
    }

    private func reason(_ replica: Replica) async -> String {
        guard let process = states[replica]?.process else { return "it was never started" }
        let body = (try? await process.get("readyz").body) ?? ""
        return "\(body) \(process.isRunning ? "" : "(ended)") \(process.lastLines)"
    }

    /// Kills all replicas and restarts none.
    func stop() async {
        isStopping = true
        for replica in states.keys { states[replica]?.process?.signal(SIGKILL) }
        for replica in states.keys { await states[replica]?.process?.end() }
    }

    /// Everything that the replicas of a service have logged.
    func log(of service: String) throws -> String {
        try FileManager.default.contentsOfDirectory(atPath: folder).filter { $0.hasPrefix(service + "-") }
            .map { String(decoding: try Data(contentsOf: URL(filePath: "\(folder)/\($0)")), as: UTF8.self) }.joined()
    }
}
