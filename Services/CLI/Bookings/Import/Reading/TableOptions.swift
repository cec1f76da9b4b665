import ArgumentParser

/// The options for reading a timetable or a tariff.
struct TableOptions: ParsableArguments {
    @Option(help: ArgumentHelp("Ignore the column with this heading; can be repeated.", valueName: "heading"))
    var ignoreColumn: [String] = []
    @Option(help: "Which comes first in dates like 03/04/2040: dmy the day, mdy the month.")
    var dates: ImportDate.Order?
    @Option(
        help: ArgumentHelp("The zone of the file's times, such as UTC; by default they are local.", valueName: "zone"))
    var timeZone: String?
    @Option(help: ArgumentHelp("A workbook's sheet; can be repeated. By default the first.", valueName: "name"))
    var sheet: [String] = []
    @Option(
        help: ArgumentHelp("The encoding of a CSV file, such as windows-1252; by default UTF-8.", valueName: "name"))
    var encoding: String?

    /// The rules for the table readers.
    func rules(for purpose: ListRules.Purpose) throws -> ListRules {
        var options = try ListOptions.parse([])
        options.sheets = sheet
        options.encoding = encoding
        options.dates = dates
        options.timeZone = timeZone
        return try ListRules(purpose, options)
    }
}
