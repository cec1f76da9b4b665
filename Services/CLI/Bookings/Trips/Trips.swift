import ArgumentParser

/// The subcommand `bookings trip`.
struct Trips: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "trip", abstract: "Show, correct, move, cancel or exchange the bookings of a trip.",
        discussion: """
            A trip is a group, or a booking without a group, together with the bookings that have replaced them. Name \
            the trip by a booking number, a request id or the group's id.

            A command shows the affected bookings, asks on a terminal, and then changes all of these bookings or none. \
            It takes at most 50 bookings. After a timeout, it is safe to repeat the command.

            Exit status: 0 done or nothing to do; 1 refused; 2 timeout, pending bookings, or no such trip, leg or \
            passenger; 64 the options match several trips, legs or passengers.
            """,
        subcommands: [Show.self, ChangeTrip.self, Move.self, CancelTrip.self, ExchangeTrip.self])
}
