import CarameloHarness
import CarameloVerifier
import Foundation

extension Testbed {
    /// Takes a sample every ten seconds, until the task is cancelled.
    func recordResourceUsage() async -> [ResourceUsage] {
        var all: [ResourceUsage] = []
        while (try? await Task.sleep(for: .seconds(10))) != nil { all.append(await resourceUsage()) }
        return all
    }

    private func resourceUsage() async -> ResourceUsage {
        var amounts: [String: Double] = [:]
        let table = ProcessTable()
        for (name, processes) in await supervisor.processes + ProcessTable.servers(in: privateServers.folder) {
            let usage = table.usage(of: processes)
            let open = usage.processes.flatMap(Self.openFiles)
            let sockets = open.count { $0.hasPrefix("socket:") }
            amounts["\(name): MB", default: 0] += usage.megabytes.reduce(0, +)
            amounts["\(name): sockets", default: 0] += Double(sockets)
            amounts["\(name): other open files", default: 0] += Double(open.count - sockets)
        }
        if let queues = await backlog() {
            amounts["RabbitMQ: queues"] = Double(queues.count)
            amounts["RabbitMQ: waiting messages"] = Double(Session.backlog(queues).values.reduce(0, +))
        }
        return ResourceUsage(amounts: amounts)
    }

    private static func openFiles(of process: Int32) -> [String] {
        let files = FileManager.default
        let folder = "/proc/\(process)/fd/"
        let numbers = (try? files.contentsOfDirectory(atPath: folder)) ?? []
        return numbers.compactMap { try? files.destinationOfSymbolicLink(atPath: folder + $0) }
    }
}
