import CarameloHarness
import Foundation

/// Limits the CPU time of processes, in a part of the cgroup hierarchy in which the current user can create cgroups.
struct ControlGroups: Equatable, Sendable {
    enum Version: Sendable { case v1, v2 }

    let version: Version
    /// The directory in which new cgroups are created.
    let parent: String
    /// The cgroup of this process, and therefore of the services that it starts.
    let origin: String

    private static let prefix = "caramelo-bench-"

    /// Finds the nearest writable cgroup whose children have the CPU controller, searching upwards from this process's
    /// cgroup. With cgroups v2 the result is usually an ancestor, because a cgroup that contains processes cannot
    /// enable controllers for its children.
    /// - Parameters:
    ///   - membership: the contents of `/proc/self/cgroup`.
    ///   - mount: the directory in which the hierarchies are mounted.
    /// - Throws: ``TestFailure`` with advice, if there is no such cgroup.
    static func find(
        membership: String = read("/proc/self/cgroup"), mount: String = "/sys/fs/cgroup"
    ) throws -> ControlGroups {
        // Each line is ID:CONTROLLERS:PATH. The line of cgroups v2 lists no controllers.
        let lines = membership.split(separator: "\n")
            .map { $0.split(separator: ":", maxSplits: 2, omittingEmptySubsequences: false) }.filter { $0.count == 3 }
        let lineOfV1 = lines.first { $0[1].split(separator: ",").contains("cpu") }
        let version: Version = lineOfV1 == nil ? .v2 : .v1
        let root = version == .v1 ? mount + "/cpu" : mount
        let names = (lineOfV1 ?? lines.first { $0[1].isEmpty })?[2].split(separator: "/").map(String.init) ?? []
        // A container may see only the lower part of its path, mounted as the root.
        let ancestry = (0...names.count).reversed().map { ([root] + names.prefix($0)).joined(separator: "/") }
            .filter { access($0, F_OK) == 0 }
        guard let parent = ancestry.first(where: { canLimitChildren(of: $0, version) }) else {
            throw TestFailure(
                """
                cannot limit the CPU time of replicas: this user cannot create a cgroup with the CPU controller in \
                \(root). Run the command as root, or with systemd and cgroups v2: \
                systemd-run --user --scope -p Delegate=yes ./dev bench --scaling. In a container, \(root) must be \
                writable.
                """)
        }
        return ControlGroups(version: version, parent: parent, origin: ancestry[0])
    }

    private static func canLimitChildren(of group: String, _ version: Version) -> Bool {
        guard access(group, W_OK) == 0, access(group + "/cgroup.procs", W_OK) == 0 else { return false }
        switch version {
        case .v1: return access(group + "/cpu.cfs_quota_us", F_OK) == 0
        case .v2: return read(group + "/cgroup.subtree_control").split(whereSeparator: \.isWhitespace).contains("cpu")
        }
    }

    /// The directory of the cgroup that limits a process.
    func group(of process: Int32) -> String { "\(parent)/\(Self.prefix)\(process)" }

    /// Limits each process to a number of cores while `body` runs. The cgroups are removed afterwards, even if `body`
    /// throws or is cancelled.
    func limiting<Value>(
        _ processes: [Int32], toCores cores: Double, _ body: () async throws -> Value
    ) async throws -> Value {
        removeAbandonedGroups()
        defer { processes.forEach(release) }
        for process in processes { try limit(process, toCores: cores) }
        return try await body()
    }

    private func limit(_ process: Int32, toCores cores: Double) throws {
        let group = group(of: process)
        guard mkdir(group, 0o755) == 0 || errno == EEXIST else { throw Self.failure("create \(group)") }
        // In microseconds. Kubernetes and Docker use the same period by default.
        let period = 100_000
        let quota = Int((cores * Double(period)).rounded())
        switch version {
        case .v1:
            try Self.write("\(period)", to: group + "/cpu.cfs_period_us")
            try Self.write("\(quota)", to: group + "/cpu.cfs_quota_us")
        case .v2: try Self.write("\(quota) \(period)", to: group + "/cpu.max")
        }
        try Self.write("\(process)", to: group + "/cgroup.procs")
    }

    private func release(_ process: Int32) {
        // The move fails if the process has exited, which also leaves its cgroup empty.
        try? Self.write("\(process)", to: origin + "/cgroup.procs")
        // A thread that is exiting cannot be moved, and keeps the cgroup busy until it is gone.
        let deadline = ContinuousClock.now + .seconds(2)
        while rmdir(group(of: process)) != 0, errno == EBUSY, .now < deadline { usleep(10_000) }
    }

    /// Removes the cgroups that a killed benchmark has left behind, once their processes have exited.
    private func removeAbandonedGroups() {
        for name in (try? FileManager.default.contentsOfDirectory(atPath: parent)) ?? [] {
            guard name.hasPrefix(Self.prefix), let process = Int32(name.dropFirst(Self.prefix.count)) else { continue }
            if access("/proc/\(process)", F_OK) != 0 { rmdir(group(of: process)) }
        }
    }

    /// The contents of a file; empty if it cannot be read.
    static func read(_ path: String) -> String { (try? String(contentsOfFile: path, encoding: .utf8)) ?? "" }

    /// Writes with a single system call, whose error is the kernel's reason for refusing the value.
    private static func write(_ value: String, to path: String) throws {
        let file = open(path, O_WRONLY | O_CLOEXEC)
        guard file >= 0 else { throw failure("open \(path)") }
        defer { close(file) }
        guard Glibc.write(file, value, value.utf8.count) >= 0 else { throw failure("write \(value) to \(path)") }
    }

    private static func failure(_ action: @autoclosure () -> String) -> TestFailure {
        let reason = String(cString: strerror(errno))
        return TestFailure("cannot limit the CPU time of replicas: cannot \(action()): \(reason)")
    }
}
