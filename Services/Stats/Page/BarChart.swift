import CarameloHTML
import CarameloWebPages

/// A bar chart over time, as SVG. Coordinates are percentages, so it fits any screen while its texts keep their size.
struct BarChart {
    struct Bar {
        /// The text below the axis.
        let label: String
        /// The tooltip.
        let title: String
        /// Nil for a day in the future.
        let value: Double?
        var forecast: (low: Double, expected: Double, high: Double)?
    }

    let bars: [Bar]
    /// The description for screen readers.
    let summary: String
    /// The smallest distance between grid lines, so that their labels are whole units.
    var minStep = 1.0
    /// The index of the only bar that is emphasised; nil to draw all bars alike.
    var marked: Int?
    /// Formats a value on the vertical axis.
    let axis: (Double) -> String

    /// The top and bottom of the plot area, in percent of the height.
    private static let top = 5.0
    private static let bottom = 88.0
    private static let maxLabels = 5

    var html: HTML {
        // The revenue is negative on a day with more refunds than sales.
        let values: [Double] = bars.flatMap { [0, $0.value ?? 0, $0.forecast?.high ?? 0] }
        let (minValue, maxValue) = (values.min() ?? 0, values.max() ?? 0)
        let step = self.step(for: maxValue - minValue)
        let lines = Int((minValue / step).rounded(.down))...max(1, Int((maxValue / step).rounded(.up)))
        func height(_ value: Double) -> Double {
            Self.bottom - (value / step - Double(lines.lowerBound)) / Double(lines.count - 1) * (Self.bottom - Self.top)
        }
        return tag("div", ["class": "chart"]) {
            tag("svg", ["class": "axis", "aria-hidden": "true"]) {
                for line in lines {
                    tag(
                        "text",
                        ["x": "100%", "y": percent(height(Double(line) * step)), "dy": "4", "text-anchor": "end"]
                    ) {
                        (line < 0 ? "−" : "") + axis(Double(abs(line)) * step)
                    }
                }
            }
            tag("svg", ["class": "plot", "role": "img", "aria-label": summary]) {
                for line in lines {
                    let y = percent(height(Double(line) * step))
                    tag("line", ["class": line == 0 ? "base" : nil, "x1": "0", "x2": "100%", "y1": y, "y2": y]) { "" }
                }
                for (index, bar) in bars.enumerated() { draw(bar, at: index, height) }
            }
        }
    }

    private func draw(_ bar: Bar, at index: Int, _ height: (Double) -> Double) -> HTML {
        let width = 100 / Double(bars.count)
        let left = Double(index) * width
        func box(_ style: String, _ inset: Double, _ low: Double, _ high: Double) -> HTML {
            tag(
                "rect",
                [
                    "class": style, "x": percent(left + inset * width), "width": percent(width * (1 - 2 * inset)),
                    "y": percent(height(high)), "height": percent(height(low) - height(high)),
                ]
            ) { "" }
        }
        return tag("g") {
            tag("title") { bar.title }
            // The tooltip appears over the bar's whole column.
            tag("rect", ["class": "place", "x": percent(left), "width": percent(width), "height": "100%"]) { "" }
            if let forecast = bar.forecast {
                box("band", 0.04, forecast.low, forecast.high)
                let y = percent(height(forecast.expected))
                tag(
                    "line",
                    [
                        "class": "expected", "x1": percent(left + 0.04 * width), "x2": percent(left + 0.96 * width),
                        "y1": y, "y2": y,
                    ]
                ) { "" }
            }
            if let value = bar.value {
                let style = marked == nil || marked == index ? "bar" : "band"
                box(style, bar.forecast == nil ? 0.12 : 0.24, min(0, value), max(0, value))
            }
            if hasLabel(index) {
                tag("text", ["x": percent(left + width / 2), "y": "98%", "text-anchor": "middle"]) { bar.label }
            }
        }
    }

    private func hasLabel(_ index: Int) -> Bool {
        let step = (bars.count + Self.maxLabels - 1) / Self.maxLabels
        return ((marked ?? bars.count - 1) - index).isMultiple(of: step)
    }

    /// A round step that gives two to five grid lines.
    private func step(for maxValue: Double) -> Double {
        var unit = minStep
        while unit * 50 < maxValue { unit *= 10 }
        return [1, 2, 5, 10, 20].map { $0 * unit }.first { $0 * 5 >= maxValue } ?? unit
    }

    private func percent(_ value: Double) -> String { "\((value * 100).rounded() / 100)%" }
}
