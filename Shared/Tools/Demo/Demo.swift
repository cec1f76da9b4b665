import ArgumentParser

/// The helper program of `./dev demo`, for the steps that the `bookings` command cannot perform.
@main
struct Demo: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "caramelo-demo", abstract: "The parts of ./dev demo that the bookings command can't do.",
        subcommands: [Sale.self, Samples.self])
}
