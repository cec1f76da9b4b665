import ArgumentParser

/// The options of `flight schedule --file`.
struct TimetableOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp("A timetable in CSV or Excel format; - reads standard input.", valueName: "file"),
        transform: singleValue())
    var file: String?
    @Flag(help: "Allow the file to change the departure of flights that have passengers or held seats.")
    var movePassengers = false
    @Option(help: ArgumentHelp("Ignore the column with this heading; can be repeated.", valueName: "heading"))
    var ignoreColumn: [String] = []
    @Option(help: "Which comes first in dates like 03/04/2040: dmy the day, mdy the month.")
    var dates: ImportDate.Order?
    @Option(
        help: ArgumentHelp("The zone of the file's times, such as UTC; by default each place's.", valueName: "zone"))
    var timeZone: String?
    @Option(help: ArgumentHelp("A workbook's sheet; can be repeated. By default the first.", valueName: "name"))
    var sheet: [String] = []
    @Option(
        help: ArgumentHelp("The encoding of a CSV file, such as windows-1252; by default UTF-8.", valueName: "name"))
    var encoding: String?

    func validate() throws {
        if file == nil, timeZone != nil { throw ValidationError("--time-zone requires --file.") }
        guard file == nil, movePassengers || dates != nil || encoding != nil || !(ignoreColumn + sheet).isEmpty
        else { return }
        throw ValidationError("--move-passengers, --ignore-column, --dates, --sheet and --encoding require --file.")
    }

    /// The rules for the table readers.
    func rules() throws -> ListRules {
        var options = try ListOptions.parse([])
        options.sheets = sheet
        options.encoding = encoding
        options.dates = dates
        options.timeZone = timeZone
        return try ListRules(.timetable, options)
    }
}
