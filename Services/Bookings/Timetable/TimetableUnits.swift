import CarameloTime

/// The zones, date orders and scales of a sheet's columns. Headings and options set them. A title is free text, so it
/// only raises a doubt.
struct TimetableUnits {
    private(set) var zones: [TimetableColumn: LocalClock] = [:]
    private(set) var orders: [TimetableColumn: ImportDate.Order] = [:]
    private(set) var scales: [TimetableColumn: AmountScale] = [:]
    private(set) var zoneHints: [ZoneHint] = []
    private(set) var amountHints: [AmountHint] = []

    init() {}

    init(_ header: TableHeader, columns: [TimetableColumn: Int], _ rules: ListRules) throws(ImportFailure) {
        var titles = header.titles.map(\.text) + [header.sheet].compactMap(\.self)
        amountHints = titles.compactMap(AmountHint.init)
        for (column, index) in columns.sorted(by: { $0.value < $1.value }) {
            let heading = header.names[index]
            let unit = ColumnUnit(heading)
            if unit.isPercent {
                throw ImportFailure("\(heading.shown) has percentages: convert them to absolute values")
            }
            if column.isAmount, let currency = unit.foreignCurrency {
                throw ImportFailure("\(heading.shown) is in \(currency): convert it to Colombian pesos (COP)")
            }
            scales[column] = unit.scale
            guard column.isTime else { continue }
            orders[column] = unit.order ?? rules.options.dates
            zones[column] = rules.zone ?? (heading.words.contains("local") ? LocalClock.configured : nil)
            guard let name = unit.zone else { continue }
            guard let zone = LocalClock(typed: name) else {
                throw ImportFailure("the zone of \(heading.shown) must be like UTC or UTC-5")
            }
            zones[column] = zone
            // The zone of one column may be meant for the other columns too.
            titles.append(heading)
        }
        zoneHints = titles.compactMap(ZoneHint.init)
    }
}
