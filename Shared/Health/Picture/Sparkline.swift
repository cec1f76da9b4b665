import CarameloHTML

/// A small chart of one measure over time, without axes. It stretches to the width of its box.
struct Sparkline {
    private static let width = 240.0
    private static let height = 24.0

    /// The times at the left and right edges.
    let period: ClosedRange<Double>
    /// The periods that are shaded, because the step had a fault.
    let faults: [ClosedRange<Double>]

    /// - Parameters:
    ///   - top: the value at the top edge.
    ///   - extreme: chooses among the values that share a column of the chart, so that a short event stays visible.
    func html(times: [Double], values: [Double?], top: Double, extreme: (Double, Double) -> Double) -> HTML {
        var columns: [(x: Double, value: Double?)] = []
        for (time, value) in zip(times, values) {
            let x = (x(time) / 2).rounded() * 2
            if let last = columns.last, last.x == x {
                columns[columns.count - 1].value = last.value.flatMap { old in value.map { extreme(old, $0) } }
            } else {
                columns.append((x, value))
            }
        }
        // Each value holds until the next column. Unknown values leave a gap.
        let ends = columns.dropFirst().map(\.x) + [x(times.last ?? 0) + 2]
        let steps = zip(columns, ends).map { column, end in
            column.value.map { (from: column.x, to: end, y: Self.height - 1 - $0 / top * (Self.height - 3)) }
        }
        var line = ""
        var area = ""
        for run in steps.split(whereSeparator: { $0 == nil }).map({ $0.compactMap(\.self) }) {
            let outline = run.map { "V\(SVG.number($0.y))H\(SVG.number($0.to))" }.joined()
            line += "M\(SVG.number(run[0].from)) \(SVG.number(run[0].y))\(outline)"
            area += "M\(SVG.number(run[0].from)) \(SVG.number(Self.height))\(outline)V\(SVG.number(Self.height))Z"
        }
        let box = "0 0 \(SVG.number(Self.width)) \(SVG.number(Self.height))"
        return tag("svg", ["viewBox": box, "preserveAspectRatio": "none", "aria-hidden": "true"]) {
            for fault in faults {
                let left = x(fault.lowerBound)
                let width = x(fault.upperBound) - left + 2
                SVG.rectangle(class: "fault-period", x: left, y: 0, width: width, height: Self.height)
            }
            tag("path", ["class": "fill", "d": area]) {}
            tag("path", ["class": "line", "d": line]) {}
        }
    }

    private func x(_ time: Double) -> Double {
        max(0, time - period.lowerBound) / max(1, period.upperBound - period.lowerBound) * (Self.width - 2)
    }
}
