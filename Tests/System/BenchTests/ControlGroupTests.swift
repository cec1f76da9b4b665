import CarameloSupport
import Foundation
import Testing

@testable import caramelo_bench

extension ControlGroups {
    static let isAvailable = (try? find()) != nil
    static let hint: Comment = "unsupported: needs root or a delegated cgroup, to limit CPU time"
}

@Suite("Benchmark: CPU limits")
struct ControlGroupTests {
    /// Looks for a cgroup in a directory tree that has the given files, and a `cgroup.procs` beside each of them.
    /// - Returns: the paths relative to that tree.
    private func find(_ membership: String, among files: [String: String]) throws -> ControlGroups {
        let mount = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        defer { try? FileManager.default.removeItem(at: mount) }
        for (path, contents) in files {
            let file = mount.appending(path: path)
            let group = file.deletingLastPathComponent()
            try FileManager.default.createDirectory(at: group, withIntermediateDirectories: true)
            try Data(contents.utf8).write(to: file)
            try Data().write(to: group.appending(path: "cgroup.procs"))
        }
        let found = try ControlGroups.find(membership: membership, mount: mount.path)
        return ControlGroups(
            version: found.version, parent: found.parent.replacing(mount.path, with: ""),
            origin: found.origin.replacing(mount.path, with: ""))
    }

    @Test("uses the nearest cgroup that enables the CPU controller for its children, with cgroups v2")
    func version2() throws {
        let files = [
            "cgroup.subtree_control": "cpu memory\n", "user/cgroup.subtree_control": "memory cpu\n",
            "user/app/cgroup.subtree_control": "cpuset memory\n", "user/app/shell/cgroup.subtree_control": "",
        ]
        let found = try find("0::/user/app/shell\n", among: files)
        #expect(found == ControlGroups(version: .v2, parent: "/user", origin: "/user/app/shell"))
    }

    @Test("uses the hierarchy of the CPU controller with cgroups v1, of which a container sees only its own part")
    func version1() throws {
        let membership = "3:cpuset:/other\n2:cpu,cpuacct:/docker/1f\n0::/\n"
        let found = try find(membership, among: ["cpu/cpu.cfs_quota_us": "-1\n"])
        #expect(found == ControlGroups(version: .v1, parent: "/cpu", origin: "/cpu"))
    }

    @Test("refuses with advice if no cgroup has the CPU controller", arguments: ["0::/\n", "1:cpu:/\n", ""])
    func refusal(membership: String) {
        let failure = #expect(throws: TestFailure.self) {
            try find(membership, among: ["cgroup.subtree_control": "memory\n"])
        }
        #expect(failure?.description.contains("Run the command as root") == true)
    }

    @Test(
        "limits a process, and removes its cgroup after a failure",
        .enabled(if: ControlGroups.isAvailable, ControlGroups.hint), arguments: [false, true])
    func cleanUp(processExits: Bool) async throws {
        let groups = try ControlGroups.find()
        let process = try ChildProgram(["sleep", "\(hangSeconds)"])
        defer { process.signal(SIGKILL) }
        let group = groups.group(of: process.id)
        await #expect(throws: CancellationError.self) {
            try await groups.limiting([process.id], toCores: 0.25) {
                #expect(ControlGroups.read(group + "/cgroup.procs") == "\(process.id)\n")
                let quota = ControlGroups.read(group + (groups.version == .v1 ? "/cpu.cfs_quota_us" : "/cpu.max"))
                #expect(quota.split(whereSeparator: \.isWhitespace).first == "25000")
                if processExits {
                    process.signal(SIGKILL)
                    await process.ended()
                }
                throw CancellationError()
            }
        }
        #expect(!FileManager.default.fileExists(atPath: group))
        #expect(process.isRunning == !processExits)
    }
}
