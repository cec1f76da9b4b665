import CarameloHarness
import CarameloLanguages
import Foundation

/// The memory, sockets, files and queues that the services and servers use at one moment. Samples over several hours
/// reveal leaks.
struct ResourceUsage: Codable, Sendable {
    /// The amounts by part and unit, such as `pricing: sockets`. The processes of a part are added up.
    var amounts: [String: Double] = [:]

    /// A row for each part and unit, with its median in each fifth of a run.
    static func table(_ all: [ResourceUsage]) -> ResultTable {
        let fifths = (0..<5).map { all[(all.count * $0 / 5)..<(all.count * ($0 + 1) / 5)] }
        let rows = Set(all.flatMap(\.amounts.keys)).sorted().map { name in
            [name]
                + fifths.map { fifth in
                    let amounts = fifth.compactMap { $0.amounts[name] }.sorted()
                    return amounts.isEmpty ? "–" : NumberFormat.count(Int(amounts.percentile(0.5).rounded()))
                }
        }
        return ResultTable(
            "Resource usage", "medians in each fifth of the run; summed over the replicas",
            headings: ["Part", "1st", "2nd", "3rd", "4th", "5th"], rows: rows)
    }
}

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
