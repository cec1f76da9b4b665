import CarameloContract
import CarameloWorkbook

extension Spreadsheet {
    /// The tariff in the format that `tariff set` reads.
    ///
    /// The revision is in the last heading, where it survives when rows are sorted or deleted. Only the first row has
    /// `round_to`, so that it is edited in one place.
    init(_ tariff: Tariff) {
        let columns = TariffColumn.allCases
        let headings = columns.map { $0 == .revision ? "revision \(tariff.revision)" : $0.rawValue }
        self.init(title: "Tariff", headings: headings)
        rows = tariff.rules.enumerated().map { index, rule in
            columns.map { $0 == .roundTo && index == 0 ? .amount(tariff.roundTo) : $0.cell(of: rule) ?? .text("") }
        }
    }
}

extension Tariff {
    /// The reply to `query.tariff`, with a line for each rule.
    var jsonFile: [UInt8] {
        let lines = rules.map { "\n  " + String(decoding: JSON.encode($0), as: UTF8.self) }.joined(separator: ",")
        return Array("{\"revision\": \(revision), \"round_to\": \(roundTo), \"rules\": [\(lines)\n]}\n".utf8)
    }
}
