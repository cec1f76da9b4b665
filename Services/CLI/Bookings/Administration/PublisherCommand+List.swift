import ArgumentParser
import CarameloCommandLine
import CarameloContract
import CarameloManagement

extension PublisherCommand {
    struct List: ParsableCommand {
        private struct Row: Encodable {
            let name: String
            let status: String
            let keys: String
            let unread: Int?
            let consumers: Int?
        }

        static let configuration = CommandConfiguration(
            abstract: "List the publishers with their status and unread outcomes.",
            discussion: """
                The numbers are the broker's statistics, which lag by several seconds. A publisher with old keys may \
                still create or reach bookings without its name; `bookings broker setup` revokes those keys. If a \
                queue is missing, its publisher receives no outcomes; `dead-letter doctor` shows the repair.
                """)

        @OptionGroup var admin: AdminOptions

        func run() throws {
            try admin.withPublishers { registry in
                let rows = registry.inventory.publishers.map { account in
                    let queue = registry.queue(of: account)
                    return Row(
                        name: account.name, status: queue == nil ? "queue missing" : account.status,
                        keys: account.oldKeys.isEmpty ? "current" : "old",
                        unread: queue?.number("messages"), consumers: queue?.number("consumers"))
                }
                guard admin.json else { return writeTable(rows) }
                for row in rows { Output.standard.line(JSON.encode(row)) }
            }
        }

        private func writeTable(_ rows: [Row]) {
            guard !rows.isEmpty else { return Output.standard.line("There are no publishers.") }
            var table = Table([
                .text("publisher"), .text("status"), .text("keys"), .number("unread outcomes"), .number("consumers"),
            ])
            for row in rows {
                let numbers = [row.unread, row.consumers].map { $0?.description ?? "unknown" }
                table.add(([row.name, row.status, row.keys] + numbers).map { Table.Cell($0) })
            }
            table.write(to: .standard)
        }
    }
}
