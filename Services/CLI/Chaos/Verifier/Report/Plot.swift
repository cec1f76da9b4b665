import CarameloHTML
import CarameloLanguages

/// The geometry of the timeline's plot, whose stacked panels share one time axis. Lengths are in pixels.
struct Plot {
    static let left = 190.0
    static let right = 12.0
    static let width = 1000.0
    /// The length of the time axis in seconds.
    let length: Double

    init(_ timeline: Timeline) {
        let ends = [timeline.healed, timeline.quiet].compactMap(\.self) + timeline.faults.map(\.ends)
        length = max(1, ends.max() ?? 0, Double(timeline.seconds.count))
    }

    /// The horizontal position of a second.
    func x(_ second: Double) -> Double {
        Self.left + min(max(second, 0), length) / length * (Self.width - Self.left - Self.right)
    }

    /// The seconds that get a label on the time axis, which they divide into at most twelve intervals.
    var ticks: [Double] {
        let steps: [Double] = [1, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600]
        let step = steps.first { length / $0 <= 12 } ?? (length / 12 / 3600).rounded(.up) * 3600
        return Array(stride(from: 0, through: length, by: step))
    }

    /// Chooses a scale from zero to a round number, with up to four steps.
    static func scale(_ maximum: Int) -> (top: Int, step: Int) {
        let maximum = max(maximum, 4)
        var unit = 1
        while true {
            for step in [unit, 2 * unit, 5 * unit] where step * 4 >= maximum {
                return ((maximum + step - 1) / step * step, step)
            }
            unit *= 10
        }
    }
}

/// A part of the plot with its own vertical axis.
struct Panel {
    let plot: Plot
    let title: String
    /// The y coordinate of the top of the axis, which is below the title, and the height of the axis.
    let (top, height): (Double, Double)
    private let scale: (top: Int, step: Int)

    init(_ plot: Plot, _ title: String, top: Double, height: Double, maximum: Int) {
        self.plot = plot
        self.title = title
        self.top = top
        self.height = height
        scale = Plot.scale(maximum)
    }

    var bottom: Double { top + height }

    private func y(_ value: Int) -> Double { bottom - Double(value) / Double(scale.top) * height }

    /// The title, and the grid lines with their numbers.
    @HTMLBuilder var frame: HTML {
        SVG.text(title, class: "name", x: Plot.left, y: top - 9)
        for value in stride(from: 0, through: scale.top, by: scale.step) {
            let style = value == 0 ? "axis" : "grid"
            SVG.horizontalLine(class: style, y: y(value), from: Plot.left, to: Plot.width - Plot.right)
            SVG.text(NumberFormat.count(value), class: "end", x: Plot.left - 8, y: y(value) + 4)
        }
    }

    /// Draws a line through the middle of each second.
    func line(_ values: [Int], _ colour: String) -> HTML {
        let points = values.enumerated().map { second, value in (x: plot.x(Double(second) + 0.5), y: y(value)) }
        let style = "--colour: var(--\(colour))"
        return tag("polyline", ["class": "rate", "style": style, "points": SVG.points(points)]) {}
    }

    /// Draws a column for each second. Seconds without a value are shaded.
    func columns(_ values: [Int?], _ colour: String) -> HTML {
        func column(_ second: Int, _ top: Double) -> String {
            let left = SVG.number(plot.x(Double(second)))
            let right = SVG.number(plot.x(Double(second + 1)))
            return "M\(left) \(SVG.number(bottom))V\(SVG.number(top))H\(right)V\(SVG.number(bottom))Z"
        }
        let known = values.enumerated().compactMap { second, value in value.map { column(second, y($0)) } }
        let unknown = values.enumerated().filter { $0.element == nil }.map { column($0.offset, top) }
        return HTML {
            tag("path", ["class": "away", "d": unknown.joined(separator: " ")]) {}
            tag("path", ["class": "area", "style": "--colour: var(--\(colour))", "d": known.joined(separator: " ")]) {}
        }
    }
}
