import ArgumentParser
import CarameloContract

/// The command-line client for users and scripts. It talks to the services over AMQP, like any other client.
@main
struct Bookings: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "bookings",
        abstract: "Books flights, and queries and changes bookings.",
        discussion: """
            Set the broker with --url or the variable AMQP_URL (default amqp://guest:guest@127.0.0.1:5672/; commas \
            separate the nodes of one cluster). For amqps://, set TLS_CA_FILE, TLS_CERT_FILE and TLS_KEY_FILE, as for \
            the services.

            Examples:
              bookings request --name "Juan Pérez" --age 39 --email juan@example.com \\
                  --flight AV10-2040-12-30 --flight AV11-2041-01-06
              bookings find marta ruiz
              bookings trip show 1042
              bookings quote --destination Leticia --promotion
              bookings report --by month
              bookings forecast --days 7
              bookings watch --json | jq .request_id

            Amounts are in the installation's currency, such as 410000 or 1,089.90. With --json they are in \
            hundredths, as in the messages.

            A departure is read and shown in the time of its origin, and an arrival in the time of its destination. \
            Other times, and places without a time zone, use the installation's zone, or REPORT_TIME_ZONE if it is \
            set. Without a chosen zone, a local time needs an offset, unless the currency is COP. With --json, times \
            are in UTC.

            A command warns about a probable mistake. A terminal then asks for confirmation, and a script stops with \
            status 1 until --yes, or --force for a timetable, accepts the warning.

            Exit status: 0 done (request and status: confirmed), 1 refused (rejected, cancelled), 2 timeout or \
            unknown, 64 usage error, 69 the broker or the services can't be reached, 78 invalid environment variable.
            """,
        version: Contract.version,
        subcommands: [
            Request.self, Find.self, Status.self, Trips.self, Cancel.self, Resend.self, BookingListCommand.self,
            QuoteCommand.self, Destinations.self, Flights.self, TariffCommand.self, Customer.self, Change.self,
            Changes.self, Comment.self, Comments.self, Forget.self, ReportCommand.self, ForecastCommand.self,
            AdviceCommand.self, Ask.self, Watch.self, SalesCommand.self, Import.self, Health.self, BrokerCommand.self,
            PublisherCommand.self, ClerkCommand.self,
        ])
}
