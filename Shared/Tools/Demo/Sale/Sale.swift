import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

/// The steps of `./dev demo` that the `bookings` command can't do. `.dev/demo.bash` runs them in order.
struct Sale: AsyncParsableCommand {
    enum Step: String, CaseIterable, ExpressibleByArgument {
        case timetable, tariff, trip, change, rush
        case check = "verdict"
    }

    static let configuration = CommandConfiguration(
        abstract: "Runs one step of ./dev demo, on a system without other bookings.")
    /// The timeout for every wait. It is long enough for a restart on a slow machine.
    static let timeout = Duration.seconds(300)

    @Argument(help: "The step to run.")
    var step: Step
    @Option(help: "The day of the outbound flight, as YYYY-MM-DD.", transform: Self.readDay)
    var day: Day
    @Option(help: "The folder with the received mails and the shop's payments.")
    var folder: String
    @Option(help: ArgumentHelp("The booking-intake process to kill during the rush.", valueName: "pid"))
    var kill: Int32?

    private static func readDay(_ text: String) throws -> Day {
        guard let day = Day(text) else { throw ValidationError("It is not a date.") }
        return day
    }

    func validate() throws {
        if let kill, kill <= 1 { throw ValidationError("--kill must be the id of a service's process.") }
    }

    func run() async throws {
        let shop = Shop(client: try BookingClient(name: "caramelo-demo"))
        let timetable = Timetable(day: day)
        let records = Records(folder: folder)
        switch step {
        case .timetable: Output.standard.write(Array(timetable.csv.utf8))
        case .tariff: Output.standard.write(Array(timetable.tariffCSV.utf8))
        case .trip: try await FamilyTrip(shop: shop, timetable: timetable, records: records).run()
        case .change: try await DateChange(shop: shop, timetable: timetable, records: records).run()
        case .rush: try await Rush(shop: shop, flight: timetable.outbound, processToKill: kill).run(records)
        case .check: try await SaleCheck(shop: shop, timetable: timetable, records: records).run()
        }
        await shop.client.close()
    }
}

/// An unexpected reply or a timeout, after which the demo cannot continue.
struct SaleFailure: Error, CustomStringConvertible {
    let description: String

    init(_ description: String) { self.description = description }
}
