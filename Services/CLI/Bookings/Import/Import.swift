import ArgumentParser
import CarameloCommandLine
import UnixSignals

/// The subcommand `bookings import`, with its options and exit status. ``ImportRun`` does the work.
///
/// The input file is called a list. Its rows pass through the subfolders in this order: `Reading`, `Inference`,
/// `Prompts`, `Checking`, `Matching`, `Sending` and `Reporting`.
///
/// `bookings comment --file` shares the first three steps. The folder `Comments` has its remaining steps.
struct Import: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import",
        abstract: "Request many bookings from a file, or backfill those of a previous system.",
        discussion: """
            The command reads CSV, Excel workbooks (.xlsx) and JSON as spreadsheets, databases and programs save them, \
            with any usual separator. There may be a title above the table, and empty rows and columns. Text is UTF-8, \
            unless it has a byte order mark: a plain CSV file from Excel needs --encoding, such as windows-1252.

            On a terminal, the command shows how it interprets the file, asks about anything ambiguous, and sends the \
            rows after you confirm; --yes skips these steps. If an unmapped column could change what is booked, such \
            as a status, a group or a surname, a non-interactive import sends nothing and exits with 65. So it does \
            for hidden rows and further sheets. The error message names the option that resolves the ambiguity.

            A header row names the columns, in any order: passenger_name, passenger_age, email, destination. These are \
            optional: request_id, has_pet, has_promotion (true, false, yes, no, sí, 1, 0), flight_id, expires_at. \
            Other headings are recognized by their words, in Spanish and English (Apellido 2, Fecha de nacimiento, \
            Attendee e-mail); --columns maps the rest. A date of birth may replace the age, which is then calculated \
            for the day of the flight, or for today without a flight.

            Every row is checked before it is sent. Valid rows are sent, and rows with a problem are listed. To \
            resume an interrupted import, run it again.

            Each row is compared with the passengers of its flight or, without a flight, with the sales to its \
            destination and address. A row that has a booking is not sent again, even if the booking has been \
            moved, corrected or exchanged. A row that may be the same passenger as a booking or another row, also on \
            a flight that overlaps in time, is listed and not booked; --doubles books such rows as well. --batch \
            books a list without flights anew, for example each week.

            A rejected row stays rejected. When you have removed the cause, for example by registering a destination, \
            --rejected requests only the rejected rows again. You can also correct the rows in the file \
            that --report has written, and import that file.

            --history backfills bookings that another system has confirmed, so that reports and forecasts include \
            them. They are stored unchanged, cause no notification, and take no seat. Each row also needs \
            confirmed_at, a date with or without a time, and total_price or base_fare; discount, tax and pet_tax are \
            optional. Amounts are in the installation's currency, and in hundredths in JSON. Times without a zone are \
            those of --time-zone, or else the installation's (UTC-5 in a Colombian installation). Repeating the \
            import creates no duplicates.

            Limits: a text file of 2 GiB, a workbook of 512 MiB and 1,048,576 rows, a row of 64 KiB. A million rows \
            take less than 100 MB of memory; with --groups, each member takes another 3 KB.

            Examples:
              bookings import november.csv
              bookings import --dry-run pasajeros.xlsx
              bookings import --columns 'Viajero=passenger_name,Correo 2=email' grupo.csv
              bookings import --rejected november.csv
              bookings import --report fix.csv november.csv
              bookings import --history --dates dmy ventas-2025.xlsx
              gunzip -c big.jsonl.gz | bookings import --rate 500 --json -

            Exit status: 0 every row is booked, 1 some need attention, 2 some outcomes pending, 65 the file is \
            empty or ambiguous, 66 the file can't be read, 73 the report can't be written, 130 interrupted.
            """)

    @Argument(help: "The file; - for standard input.")
    var file: String
    @Option(
        help: ArgumentHelp(
            "Book rows without a flight and a request_id anew, although another batch has equal rows.",
            valueName: "name"))
    var batch = ""
    @Flag(help: "Record the rows as past bookings that another system has confirmed.")
    var history = false
    @Option(help: "With --history: the unit of the amounts, if the file doesn't state it.")
    var amounts: AmountScale?
    @Flag(help: "Rows with the same group_id are booked together or not at all.")
    var groups = false
    @Flag(help: "Also book rows whose passengers may already have a booking.")
    var doubles = false
    @Flag(help: "Request only the rejected rows again.")
    var rejected = false
    @Option(help: ArgumentHelp("Send at most this many rows per second.", valueName: "rows"))
    var rate: Int?
    @Flag(name: .customLong("no-wait"), help: "Only publish the requests; don't wait for their outcomes.")
    var noWait = false
    @OptionGroup(title: "Reading the file") var list: ListOptions
    @OptionGroup var broker: Broker

    /// Whether the import waits for outcomes.
    var isWaiting: Bool { !noWait && !list.dryRun }

    func validate() throws {
        _ = try rules()
        if rejected, list.dryRun {
            throw ValidationError("--rejected can't be used with --dry-run, which does not look up outcomes.")
        }
        if history, rejected || noWait || groups {
            let other = rejected ? "--rejected" : noWait ? "--no-wait" : "--groups"
            throw ValidationError("--history can't be used with \(other).")
        }
        if amounts != nil, !history { throw ValidationError("--amounts needs --history.") }
        if let rate, !(1...1_000_000).contains(rate) { throw ValidationError("--rate must be from 1 to 1000000.") }
    }

    func rules() throws -> ListRules {
        var rules = try ListRules(history ? .history : groups ? .groups : .requests, list)
        rules.scale = amounts
        rules.allowsDuplicates = doubles
        return rules
    }

    func run() async throws {
        let rules = try rules()
        let run: ImportRun
        // During this setup, including its questions, Ctrl-C ends the program at once, because nothing has been sent.
        do throws(ImportFailure) {
            run = try await ImportRun(self, rules)
        } catch {
            error.show(file: file)
            throw ExitCode(error.status)
        }
        let work = Task { await run.work() }
        let interruption = Task { () async -> Int32? in
            for await signal in await UnixSignalsSequence(trapping: .sigint, .sigterm) {
                work.cancel()
                return signal == .sigint ? 130 : 143
            }
            return nil
        }
        let progress = Task { await showProgress(run.state) }
        let result = await work.value
        interruption.cancel()
        progress.cancel()
        await progress.value
        if let status = await interruption.value {
            return try await finish(run.state, .interrupted, status: status)
        }
        switch result {
        case .success where await run.state.tally.rows == 0:
            ImportFailure.noRows.show(file: file)
            try await finish(run.state, .failed, status: 65)
        case .success:
            try await finish(run.state, .complete, status: run.state.tally.status)
        case .failure(let failure):
            failure.show(file: file)
            try await finish(run.state, .failed, status: failure.status)
        }
    }

    /// Shows the progress until the task is cancelled.
    private func showProgress(_ state: ImportState) async {
        var progress = ImportProgress()
        // With --json, progress is shown only if standard error is a terminal and standard output is not.
        let isShownWithJSON = progress.isLive && !Output.standard.isTerminal
        while !broker.json || isShownWithJSON {
            guard (try? await Task.sleep(for: .milliseconds(progress.isLive ? 100 : 1_000))) != nil else { break }
            progress.show(await state.tally, fractionRead: await state.fractionRead, isWaiting: isWaiting)
        }
        progress.finish()
    }

    private func finish(_ state: ImportState, _ end: ImportSummary.End, status: Int32) async throws {
        let tally = await state.tally
        // A file that can't be read at all has no summary.
        if end == .complete || tally.rows > 0 {
            await state.finish()
            let summary = ImportSummary(tally: tally, end: end, isDryRun: list.dryRun, isWaiting: isWaiting)
            if broker.json { Output.standard.line(summary.json) } else { summary.show() }
        } else {
            await state.removeReport()
        }
        if status != 0 { throw ExitCode(status) }
    }
}
