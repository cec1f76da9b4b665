import ArgumentParser

/// The options of every command that reads a list: `import`, also with `--history`, and `comment --file`.
struct ListOptions: ParsableArguments {
    /// Whether rows that are struck through or hidden in a workbook are left out or imported.
    enum RowPolicy: String, ExpressibleByArgument, CaseIterable { case skip, keep }

    @Option(help: "csv, jsonl (any JSON) or xlsx; by default it is detected.")
    var format: FileFormat?
    @Option(
        help: ArgumentHelp(
            "Map columns: 'Viajero=passenger_name,Fase=status'. 'Tipo=' ignores a column; #3 means column 3.",
            valueName: "names"))
    var columns: [String] = []
    @Option(
        name: .customLong("set"),
        help: ArgumentHelp(
            "A value for rows that have none, such as email=grupos@example.com.", valueName: "field=value"))
    var defaults: [String] = []
    @Option(
        name: .customLong("status"),
        help: ArgumentHelp(
            "Which statuses or section captions to import: 'En espera=no,Abonado=yes'.", valueName: "words"))
    var statuses: [String] = []
    @Option(help: "Which comes first in dates like 03/04/1992: dmy the day, mdy the month.")
    var dates: ImportDate.Order?
    @Option(
        help: ArgumentHelp(
            "The zone of times without an offset, such as UTC+1 or Europe/Madrid.", valueName: "zone"))
    var timeZone: String?
    @Option(
        help: ArgumentHelp(
            "The encoding of a text file without a byte order mark, such as windows-1252; by default UTF-8.",
            valueName: "name"))
    var encoding: String?
    @Option(
        name: .customLong("sheet"),
        help: ArgumentHelp("A workbook's sheet; repeat it for several. Needed if several have rows.", valueName: "name")
    )
    var sheets: [String] = []
    @Option(help: "How to treat struck-through rows; by default they are reported as problems.")
    var struck: RowPolicy?
    @Option(help: "How to treat hidden rows, such as filtered rows; by default they stop the import.")
    var hidden: RowPolicy?
    @Flag(help: "Stop for every column, caption and sheet that is neither known nor named in an option.")
    var strict = false
    @Flag(help: "Run non-interactively, without a preview or questions.")
    var yes = false
    @Option(
        help: ArgumentHelp(
            "Write a CSV file with each row's result and suggested fix; it can be corrected and imported.",
            valueName: "file"))
    var report: String?
    @Flag(name: .customLong("dry-run"), help: "Only check the file; send nothing.")
    var dryRun = false

    /// Whether any of these options other than `--yes` is given.
    var isUsed: Bool {
        let values: [Any?] = [format, dates, timeZone, encoding, struck, hidden, report]
        return values.contains { $0 != nil } || !(columns + defaults + statuses + sheets).isEmpty || strict || dryRun
    }
}
