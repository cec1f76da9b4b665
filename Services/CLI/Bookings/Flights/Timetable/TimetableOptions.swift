import ArgumentParser

/// The options of `flight schedule --file`.
struct TimetableOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp("A timetable in CSV or Excel format; - reads standard input.", valueName: "file"),
        transform: singleValue())
    var file: String?
    @Flag(help: "Allow the file to change the departure of flights that have passengers or held seats.")
    var movePassengers = false
    @OptionGroup var table: TableOptions

    func validate() throws {
        guard file == nil else { return }
        if table.timeZone != nil { throw ValidationError("--time-zone requires --file.") }
        guard
            movePassengers || table.dates != nil || table.encoding != nil || !(table.ignoreColumn + table.sheet).isEmpty
        else { return }
        throw ValidationError("--move-passengers, --ignore-column, --dates, --sheet and --encoding require --file.")
    }
}
