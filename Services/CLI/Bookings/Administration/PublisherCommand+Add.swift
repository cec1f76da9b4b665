import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloManagement

extension PublisherCommand {
    struct Add: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Create a publisher's user and outcome queue, and print its password.",
            discussion: """
                Bookings belong to a name, so the name of a removed publisher is refused. The broker has no record of \
                the publishers that 1.4 or earlier has removed. If AMQP_URL has an operator's login, the command \
                therefore also refuses a name that has bookings in the statistics.
                """)

        private static let timeout = Duration.seconds(10)

        @Argument(help: "The publisher's name.")
        var name: String
        @Flag(help: "Accept a name that has been used. The new user can read, change and cancel its bookings.")
        var handOver = false
        @OptionGroup var admin: AdminOptions

        func validate() throws {
            guard ShippedDefinitions.isValid(publisher: name) else {
                throw ValidationError("A publisher's name must have 1 to 64 characters out of A-Z a-z 0-9 _ -")
            }
            if ShippedDefinitions.reservedNames.contains(name) {
                throw ValidationError("The name \(name) is reserved.")
            }
        }

        func run() async throws {
            let hasBookings = handOver ? false : await hasBookings()
            try admin.withPublishers { registry in
                let password = try registry.add(
                    PublisherAccount(name: name), hasBookings: hasBookings == true, handsOver: handOver)
                admin.print("\(name): \(password)", orJSON: ["name": name, "password": password])
            }
            if !admin.json, !handOver {
                Output.error.line(
                    "A new name has no promotion. To allow it: bookings publisher set \(name) --promotion")
            }
            guard hasBookings == nil else { return }
            Output.error.line(
                "The statistics could not be asked for earlier bookings in this name. If a publisher of that name was "
                    + "removed before 2.0, check `bookings list --publisher \(name)` before you pass the password on.")
        }

        /// Returns nil if the statistics of the virtual host can't be asked.
        private func hasBookings() async -> Bool? {
            guard let client = admin.serviceClient() else { return nil }
            var answer: Answer<Report>?
            if (try? await client.isConsumed(QueueName.statsForecasts, within: .zero)) == true {
                answer = try? await client.ask(ReportQuery(), of: name, timeout: Self.timeout)
            }
            await client.close()
            guard case .answered(let report) = answer else { return nil }
            if report.bookingsConfirmed + report.bookingsRejected + report.bookingsCancelled > 0 { return true }
            return report.rebuilding == true ? nil : false
        }
    }
}
