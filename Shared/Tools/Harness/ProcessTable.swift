import Foundation

/// A snapshot of the processes in /proc, with their CPU time and memory.
package struct ProcessTable: Sendable {
    /// The resources of some processes and their children.
    package struct Usage: Sendable {
        /// Processor time in seconds, including children that have ended.
        package var seconds = 0.0
        /// The allocated memory of each process (RssAnon), without the program and its libraries.
        package var megabytes: [Double] = []
        package var processes: [Int32] = []
    }

    private struct Entry {
        let parent: Int32
        let ticks: Int
    }
    private var entries: [Int32: Entry] = [:]
    private var children: [Int32: [Int32]] = [:]

    /// Reads the current processes.
    package init() {
        for name in (try? FileManager.default.contentsOfDirectory(atPath: "/proc")) ?? [] {
            guard let id = Int32(name), let stat = try? String(contentsOfFile: "/proc/\(id)/stat", encoding: .utf8),
                let end = stat.lastIndex(of: ")")
            else { continue }
            // The fields after the name, which may contain any character.
            let fields = stat[stat.index(after: end)...].split(separator: " ")
            guard fields.count > 14, let parent = Int32(fields[1]) else { continue }
            entries[id] = Entry(parent: parent, ticks: fields[11...14].reduce(0) { $0 + (Int($1) ?? 0) })
            children[parent, default: []].append(id)
        }
    }

    /// Sums the usage of the given processes and their descendants. The children of the current process are excluded,
    /// because they are the services.
    package func usage(of roots: [Int32]) -> Usage {
        var usage = Usage()
        var pending = roots
        while let id = pending.popLast() {
            guard let entry = entries[id] else { continue }
            usage.seconds += Double(entry.ticks) / Double(sysconf(Int32(_SC_CLK_TCK)))
            if let size = Self.anonymousMegabytes(id) { usage.megabytes.append(size) }
            usage.processes.append(id)
            if id != getpid() { pending += children[id] ?? [] }
        }
        return usage
    }

    /// The names and process ids of the servers in a folder of `Shared/Tools/Servers/servers`.
    package static func servers(in folder: String) -> [(name: String, processes: [Int32])] {
        [("RabbitMQ", "rabbitmq"), ("PostgreSQL", "postgres"), ("Redis", "redis")].map { title, name in
            let record = (try? String(contentsOfFile: folder + "/run/" + name, encoding: .utf8)) ?? ""
            return (title, record.split(separator: " ").prefix(1).compactMap { Int32($0) })
        }
    }

    private static func anonymousMegabytes(_ id: Int32) -> Double? {
        let status = try? String(contentsOfFile: "/proc/\(id)/status", encoding: .utf8)
        let line = status?.split(separator: "\n").first { $0.hasPrefix("RssAnon:") }
        return line?.split(whereSeparator: \.isWhitespace).dropFirst().first.flatMap { Double($0) }.map { $0 / 1_024 }
    }
}
