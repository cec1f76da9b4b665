import CarameloTime

/// The time zones, date orders and amount scales of a sheet's columns, as set by headings and options. A title is free
/// text, so it never sets a unit; it can only cause a warning or a problem.
struct TimetableUnits {
    private(set) var zones: [TimetableColumn: LocalClock] = [:]
    private(set) var orders: [TimetableColumn: ImportDate.Order] = [:]
    private(set) var scales: [TimetableColumn: AmountScale] = [:]
    private(set) var zoneHints: [ZoneHint] = []
    /// The columns whose headings say that their times are local.
    private(set) var localColumns: Set<TimetableColumn> = []
    /// The titles and the name of the sheet.
    private(set) var titles: [String] = []

    init() {}

    init(_ header: TableHeader, columns: [TimetableColumn: Int], _ rules: ListRules) throws(ImportFailure) {
        titles = header.titles.map(\.text) + [header.sheet].compactMap(\.self)
        var zoneTexts = titles
        for (column, index) in columns.sorted(by: { $0.value < $1.value }) {
            let heading = header.names[index]
            let unit = ColumnUnit(heading)
            if unit.isPercent {
                throw ImportFailure("\(heading.shown) has percentages: convert them to absolute values")
            }
            scales[column] = unit.scale
            guard column.isTime else { continue }
            orders[column] = unit.order ?? rules.options.dates
            zones[column] = rules.zone
            if heading.words.contains("local") { localColumns.insert(column) }
            guard let name = unit.zone else { continue }
            guard let zone = LocalClock(typed: name) else {
                throw ImportFailure("the zone of \(heading.shown) must be like UTC or UTC-5")
            }
            zones[column] = zone
            // The zone of one column may be meant for the other columns too.
            zoneTexts.append(heading)
        }
        zoneHints = zoneTexts.compactMap(ZoneHint.init)
    }
}
