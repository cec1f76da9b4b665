import ArgumentParser
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloManagement

extension PublisherCommand {
    struct List: AsyncParsableCommand {
        /// A value that is unknown is nil.
        private struct Row: Encodable {
            let name: String
            let status: String
            var keys: String?
            var unread: Int?
            var consumers: Int?
            var promotion: Bool?
            var holdSeats: Int?
            var hasOwnLimit: Bool?
            var seatsHeld: Int?

            private enum CodingKeys: String, CodingKey {
                case name, status, keys, unread, consumers, promotion
                case holdSeats = "hold_seats"
                case hasOwnLimit = "has_own_limit"
                case seatsHeld = "seats_held"
            }

            func adding(_ terms: PublisherTerms?) -> Row {
                var row = self
                row.promotion = terms?.hasPromotion
                row.holdSeats = terms?.holdSeats
                row.hasOwnLimit = terms?.hasOwnLimit
                row.seatsHeld = terms?.seatsHeld
                return row
            }
        }

        static let configuration = CommandConfiguration(
            abstract: "List the publishers with their status, unread outcomes, terms and held seats.",
            discussion: """
                The unread outcomes and consumers are the broker's statistics, which lag by several seconds. The terms \
                and held seats need an operator's login in AMQP_URL, and a running booking-intake.

                A publisher with old keys may still create or reach bookings without its name; `bookings broker \
                setup` revokes those keys. If a queue is missing, its publisher receives no outcomes; `dead-letter \
                doctor` shows the repair.
                """)

        @Flag(help: "With --json, also list the names that have terms or held seats, but no login. The table has them.")
        var all = false
        @OptionGroup var admin: AdminOptions

        func run() async throws {
            var rows: [Row] = []
            try admin.withPublishers { registry in
                rows = registry.inventory.publishers.map { account in
                    let queue = registry.queue(of: account)
                    return Row(
                        name: account.name, status: queue == nil ? "queue missing" : account.status,
                        keys: account.oldKeys.isEmpty ? "current" : "old",
                        unread: queue?.number("messages"), consumers: queue?.number("consumers"))
                }
            }
            var list: PublisherList?
            do throws(AdminFailure) {
                list = try await admin.terms()
            } catch {
                Output.error.line("bookings: the terms and held seats are unknown: \(error.message.printable).")
            }
            if let list, all || !admin.json {
                let logins = Set(rows.map(\.name))
                rows += list.publishers.map(\.publisher)
                    .filter { !logins.contains($0) && !PublisherTerms(of: $0, in: list).isUnused }
                    .map { Row(name: $0, status: "no login") }
            }
            let entries = rows.map { row in (row: row, terms: list.map { PublisherTerms(of: row.name, in: $0) }) }
            guard admin.json else { return writeTable(entries) }
            for (row, terms) in entries { Output.standard.line(JSON.encode(row.adding(terms))) }
        }

        private func writeTable(_ entries: [(row: Row, terms: PublisherTerms?)]) {
            guard !entries.isEmpty else { return Output.standard.line("There are no publishers.") }
            var table = Table([
                .text("publisher"), .text("status"), .text("keys"), .number("unread outcomes"), .number("consumers"),
                .text("promotion"), .number("held seats"), .number("hold limit"),
            ])
            for (row, terms) in entries {
                let ofLogin = row.keys.map { [$0] + [row.unread, row.consumers].map { $0?.description ?? "unknown" } }
                let ofTerms = terms.map {
                    [$0.hasPromotion ? "yes" : "no", NumberFormat.count($0.seatsHeld), $0.limit]
                }
                var texts = [row.name, row.status]
                texts += ofLogin ?? ["", "", ""]
                texts += ofTerms ?? ["unknown", "unknown", "unknown"]
                table.add(texts.map { Table.Cell($0) })
            }
            table.write(to: .standard)
        }
    }
}
