import CarameloExperiments
import CarameloLanguages

/// The memory, sockets, files and queues that the services and servers use at one moment. Samples over several hours
/// reveal leaks.
package struct ResourceUsage: Codable, Sendable {
    /// The amounts by part and unit, such as `pricing: sockets`. The processes of a part are added up.
    package let amounts: [String: Double]

    package init(amounts: [String: Double]) { self.amounts = amounts }

    /// A row for each part and unit, with its median in each fifth of a run.
    static func table(_ all: [ResourceUsage]) -> ResultTable {
        let fifths = (0..<5).map { all[(all.count * $0 / 5)..<(all.count * ($0 + 1) / 5)] }
        let rows = Set(all.flatMap(\.amounts.keys)).sorted().map { name in
            [name]
                + fifths.map { fifth in
                    let amounts = fifth.compactMap { $0.amounts[name] }.sorted()
                    return amounts.isEmpty ? "–" : NumberFormat.count(Int(amounts.percentile(0.5).rounded()))
                }
        }
        return ResultTable(
            "Resource usage", "medians in each fifth of the run; summed over the replicas",
            headings: ["Part", "1st", "2nd", "3rd", "4th", "5th"], rows: rows)
    }
}
