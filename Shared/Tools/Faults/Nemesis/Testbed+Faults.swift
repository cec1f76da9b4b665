import CarameloAMQP
import CarameloContract
import CarameloHarness
import CarameloRuntime
import Foundation

extension Testbed {
    /// Injects a fault, and repairs it after its duration, or at `end` if that is earlier.
    /// - Throws: if the fault cannot be injected or repaired. ``repair(_:deletedQueues:_:)`` repairs it at the end of
    ///   the run.
    func inject(_ step: Schedule.Step, until end: ContinuousClock.Instant) async throws {
        let faultEnd = min(end, .now + .seconds(step.length))
        switch (step.fault, step.target) {
        case (.kill, .replicas(let replicas)), (.killAll, .replicas(let replicas)),
            (.killSeveral, .replicas(let replicas)):
            for replica in replicas { await supervisor.signal(SIGKILL, to: replica) }
        case (.killAgain, .replicas(let replicas)):
            while ContinuousClock.now < faultEnd {
                for replica in replicas { await supervisor.signal(SIGKILL, to: replica) }
                try await pause(until: min(faultEnd, .now + .seconds(1)))
            }
        case (.freeze, .replicas(let replicas)):
            for replica in replicas { await supervisor.signal(SIGSTOP, to: replica) }
            try await pause(until: faultEnd)
            for replica in replicas { await supervisor.signal(SIGCONT, to: replica) }
        case (.rollingRestart, .service(let service)):
            for replica in await supervisor.replicas where replica.service == service {
                await supervisor.restart(replica)
            }
        case (.clock, .clock(let replica, let seconds)): try await moveClock(of: replica, by: seconds, until: faultEnd)
        case (_, .network(let route, let network)):
            wiring.set(route, network)
            try await pause(until: faultEnd)
            wiring.set(route, .fine)
        case (.replicaStarved, .service(let service)):
            try await starve(supervisor.busiest(of: service), until: faultEnd)
        case (.replicaStuck, .service(let service)): try await addStuckReplica(of: service, until: faultEnd)
        case (_, .busiest(let route, let network)):
            let replica = try await supervisor.busiest(of: route.service)
            wiring.set(route, network, onlyOf: replica)
            try await pause(until: min(end, .now + .seconds(step.length)))
            wiring.set(route, .fine)
        case (.postgresFailover, _): try await failOver(after: .seconds(step.length), until: end)
        case (.queueDeleted, .queue(let queue)): try await delete(queue)
        case (.powerCut, .node(let node)), (.rabbitmqKilled, .node(let node)), (.rabbitmqStopped, .node(let node)):
            try await cluster?.act(
                step.fault == .powerCut ? "fail" : step.fault == .rabbitmqKilled ? "kill" : "shutdown", node)
            try await pause(until: faultEnd)
            try await cluster?.act("start", node)
        case (_, .server(let server)): try await injectServerFault(step.fault, server, until: faultEnd)
        default: throw TestFailure("\(step.fault) can't affect \(step.target)")
        }
    }

    /// - Throws: `CancellationError` if the run is cancelled. Nothing needs to be repaired then.
    func pause(until end: ContinuousClock.Instant) async throws { try await Task.sleep(until: end, clock: .continuous) }

    /// Suspends a replica for most of the time, as a tight CPU limit does.
    private func starve(_ replica: Supervisor.Replica, until faultEnd: ContinuousClock.Instant) async throws {
        while .now < faultEnd {
            await supervisor.signal(SIGSTOP, to: replica)
            try await pause(until: .now + .milliseconds(490))
            await supervisor.signal(SIGCONT, to: replica)
            try await pause(until: .now + .milliseconds(10))
        }
    }

    /// Runs a further replica whose servers do not exist, as a rollout with a wrong setting does.
    private func addStuckReplica(of service: String, until faultEnd: ContinuousClock.Instant) async throws {
        let nowhere = "127.0.0.1:\(try FreePort.take())"
        let settings = ["DATABASE_URL": "postgres://postgres@\(nowhere)/bookings", "REDIS_URL": "redis://\(nowhere)"]
        let process = try system.start(service, environment: settings)
        defer { process.signal(SIGTERM) }
        try await pause(until: faultEnd)
    }

    /// Restarts a replica under libfaketime and shifts its clock. At `faultEnd`, restarts the replica with the real
    /// clock.
    private func moveClock(of replica: Supervisor.Replica, by seconds: Int, until faultEnd: ContinuousClock.Instant)
        async throws
    {
        guard FileManager.default.fileExists(atPath: "/usr/bin/faketime") else {
            throw TestFailure("faketime is not installed")
        }
        let file = privateServers.folder + "/services/\(replica.service)-\(replica.index).clock"
        try "+0s".write(toFile: file, atomically: true, encoding: .utf8)
        await supervisor.restart(
            replica,
            environment: [
                "LD_PRELOAD": "/usr/$LIB/faketime/libfaketimeMT.so.1", "FAKETIME_TIMESTAMP_FILE": file,
                "FAKETIME_CACHE_DURATION": "1", "FAKETIME_DONT_FAKE_MONOTONIC": "1",
            ])
        try "\(seconds > 0 ? "+" : "")\(seconds)s".write(toFile: file, atomically: true, encoding: .utf8)
        try await pause(until: faultEnd)
        try "+0s".write(toFile: file, atomically: true, encoding: .utf8)
        await supervisor.restart(replica, environment: [:])
    }

    /// Deletes a queue with its messages. A retry queue is deleted only if it is empty, because it occasionally holds a
    /// command.
    private func delete(_ queue: String) async throws {
        let retrySchedule = RetrySchedule(fast: true)
        if retrySchedule.delays.contains(where: { $0.name == queue }),
            let declared = Topology(retrySchedule: retrySchedule).queues.first(where: { $0.name == queue })
        {
            var channel = try RawChannel(amqpURL, rpcSeconds: AMQPConnection.Limits.rpcSeconds)
            let waiting = try channel.waiting(in: queue, arguments: declared.arguments.mapValues(\.amqp))
            channel.close()
            if waiting > 0 { return }
        }
        try await system.broker("DELETE", "queues/\(system.name)/\(queue)")
    }

    /// Deletes the queues that have no running member, as the runbook advises. RabbitMQ cannot restart a queue that a
    /// service declared again just before a power cut, if the queue's configuration had not reached the disk.
    func deleteUnrecoveredQueues(among deletedQueues: Set<String>, _ log: ProgressLog) async throws {
        if deletedQueues.isEmpty { return }
        let queues = try await system.broker("GET", "queues/\(system.name)?columns=name,online") as? [[String: Any]]
        for queue in queues ?? [] where (queue["online"] as? [Any])?.isEmpty == true {
            guard let name = queue["name"] as? String, deletedQueues.contains(name) else { continue }
            log.line("Deleting the queue \(name), which RabbitMQ could not recover")
            try await system.broker("DELETE", "queues/\(system.name)/\(name)")
        }
    }
}
