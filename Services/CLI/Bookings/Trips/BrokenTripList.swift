import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// Prints the trips that are broken by cancelling or moving flights, or by moving a booking.
struct BrokenTripList {
    private let trips: [BrokenTrip]
    private let unlisted: Int

    init(_ replies: [CommandReply]) {
        var groups: Set<String> = []
        trips = replies.flatMap { $0.brokenTrips ?? [] }.filter { groups.insert($0.groupID).inserted }
        unlisted = replies.compactMap(\.moreBrokenTrips).reduce(0, +)
    }

    func write(isPreview: Bool = false) {
        guard trips.count + unlisted > 0 else { return }
        let output = Output.standard
        let count = (trips.count + unlisted).counted("trip")
        output.line(
            output.styled("This \(isPreview ? "would break" : "breaks") \(count). ", .yellow)
                + "The bookings on the other flights are not changed:")
        var table = Table([.text("GROUP"), .text("OTHER FLIGHTS")])
        for trip in trips { table.add([.init(trip.groupID), .init(trip.flights.joined(separator: ", "))]) }
        table.write(to: output, indent: 2)
        if unlisted > 0 { output.line("  and \(NumberFormat.count(unlisted)) more") }
    }
}
