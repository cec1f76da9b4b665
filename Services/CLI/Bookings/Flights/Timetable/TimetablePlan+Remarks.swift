import CarameloLanguages

/// Summarizes the remarks, so that a mistake in thousands of rows takes one line.
extension TimetablePlan {
    private typealias Finding = (location: RowLocation, flightID: String, remark: TimetableRemark)

    /// The warnings for printing. They list the line number of every affected row.
    var warningLines: [String] {
        fileWarnings
            + Self.lines(for: findings(ofProblems: false).filter { !$0.remark.isNote }, maxTexts: 20, maxRanges: .max)
    }

    var noteLines: [String] {
        Self.lines(for: findings(ofProblems: false).filter(\.remark.isNote), maxTexts: 3, maxRanges: 20)
    }

    var problemLines: [String] { Self.lines(for: findings(ofProblems: true), maxTexts: 3, maxRanges: 20) }

    private func findings(ofProblems: Bool) -> [Finding] {
        entries.filter { ($0.action == .problem) == ofProblems }.flatMap { entry in
            entry.remarks.map { (entry.location, entry.flightID, $0) }
        }
    }

    /// - Parameter maxTexts: if one kind of remark has more distinct texts than this, only its first text is shown.
    private static func lines(for findings: [Finding], maxTexts: Int, maxRanges: Int) -> [String] {
        let groups = grouped(findings, by: \.kind).flatMap { ofKind -> [[Finding]] in
            let byText = grouped(ofKind, by: \.text)
            return byText.count > maxTexts ? [ofKind] : byText
        }
        return groups.map { group in
            let (location, id, remark) = group[0]
            let text = "\(location.shown)\(id.isEmpty ? "" : ", \(id.shown)"): \(remark.text)"
            if group.count == 1 { return text }
            let ranges = lineRanges(group.map(\.location))
            let listed = ranges.prefix(maxRanges).joined(separator: ", ")
            let rest = ranges.count > maxRanges ? " and more; --json lists all rows" : ""
            return "\(text) (\(group.count.counted("row")) like this: lines \(listed)\(rest))"
        }
    }

    /// Groups the findings by a key. The groups are in the order of their first rows.
    private static func grouped(_ findings: [Finding], by key: (TimetableRemark) -> String) -> [[Finding]] {
        Dictionary(grouping: findings.indices) { key(findings[$0].remark) }.values.sorted { $0[0] < $1[0] }
            .map { indices in indices.map { findings[$0] } }
    }

    /// Merges consecutive lines into ranges, such as `2-9` and `14`.
    private static func lineRanges(_ locations: [RowLocation]) -> [String] {
        var ranges: [(first: RowLocation, last: Int)] = []
        for location in locations {
            if let range = ranges.last, range.first.sheet == location.sheet, range.last + 1 == location.line {
                ranges[ranges.count - 1].last = location.line
            } else {
                ranges.append((location, location.line))
            }
        }
        return ranges.map { first, last in
            let sheet = first.sheet.map { " of \($0.shown)" } ?? ""
            return first.line == last ? "\(last)\(sheet)" : "\(first.line)-\(last)\(sheet)"
        }
    }
}
