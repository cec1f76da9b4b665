import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloExperiments
import CarameloLanguages
import CarameloVerifier

/// The `caramelo-chaos` command, which verifies an installation while somebody else injects faults.
@main
struct Chaos: LongRun {
    static let name = "caramelo-chaos"
    static let configuration = CommandConfiguration(
        commandName: name,
        abstract: "Sends commands to an installation, and reports those that were lost, duplicated or reordered.",
        discussion: """
            Inject your own faults while it runs. It connects only to the broker, and cancels its bookings at the end.

            \(RunOptions.exitStatuses)
            """)

    @Option(
        help: ArgumentHelp("The installation's broker (- reads the URL from standard input).", valueName: "url"))
    var amqpURL: String
    @Flag(help: "Confirm that the run may create bookings there.")
    var yes = false
    @OptionGroup var options: RunOptions
    @Flag(inversion: .prefixedNo, help: "Whether to hold seats and book at firm prices.")
    var checkouts = true
    @Flag(inversion: .prefixedNo, help: "Whether to send trip commands and check the ledger.")
    var trips = true

    func run() async throws {
        let amqpURL = BrokerAddresses.url(ofOption: amqpURL)
        var setup = options.makeSetup()
        setup.deployment = withoutCredentials(amqpURL)
        setup.checkouts = checkouts
        setup.trips = trips
        guard yes else {
            Output.error.line(
                """
                This sends \(NumberFormat.count(setup.seconds * setup.rate)) commands in \(setup.seconds) s to \
                \(withoutCredentials(amqpURL)). They create destinations and flights, make bookings, and cancel them all at \
                the end. Reports don't count them, but they stay in the database, and every consumer receives the events \
                of each booking. Add --yes to start.
                """)
            throw ExitCode(2)
        }
        let log = ProgressLog()
        log.line("Seed \(setup.seed): --seed \(setup.seed) sends the same commands again")
        let run = DeploymentRun(setup: setup, amqpURL: amqpURL, log: log, timeout: .seconds(options.timeoutSeconds))
        var verdict = try await finish(log) { try await run.run() }
        verdict.checkTimes(maxP99: options.maxP99)
        try options.conclude(verdict)
    }
}
