import CarameloHTML
import Foundation

/// A plot with a logarithmic axis in milliseconds. Lengths are in pixels.
struct LogPlot {
    static let left = 80.0
    static let right = 20.0
    static let top = 34.0
    static let width = 1000.0
    static let height = 420.0
    private static let bottom = height - 40

    struct Line {
        let name: String
        /// The CSS variable that holds its colour.
        let colour: String
        /// The horizontal positions (0 to 1) and the milliseconds.
        let points: [(x: Double, milliseconds: Double)]
    }

    let title: String
    /// Describes the plot for screen readers.
    let description: String
    /// The labels of the horizontal axis, with their positions (0 to 1).
    let ticks: [(x: Double, name: String)]
    let lines: [Line]
    /// The shaded part of the horizontal axis.
    var shade: ClosedRange<Double>?

    /// The powers of ten between which all points lie.
    private var decades: ClosedRange<Int> {
        let times = lines.flatMap { $0.points.map(\.milliseconds) }.filter { $0 > 0 }
        let low = Int(log10(times.min() ?? 1).rounded(.down))
        return low...max(low + 1, Int(log10(times.max() ?? 1).rounded(.up)))
    }

    private func x(_ position: Double) -> Double { Self.left + position * (Self.width - Self.left - Self.right) }

    private func y(_ milliseconds: Double) -> Double {
        let decades = decades
        let exponent = log10(max(milliseconds, pow(10, Double(decades.lowerBound))))
        let share = (exponent - Double(decades.lowerBound)) / Double(decades.count - 1)
        return Self.bottom - share * (Self.bottom - Self.top)
    }

    @HTMLBuilder var html: HTML {
        tag("ul", ["class": "legend"]) {
            for line in lines {
                tag("li", ["style": Self.colourStyle(line)]) { line.name }
            }
        }
        tag("div", ["class": "wide", "role": "region", "aria-label": title, "tabindex": "0"]) {
            let viewBox = "0 0 \(SVG.number(Self.width)) \(SVG.number(Self.height))"
            tag("svg", ["viewBox": viewBox, "role": "img", "aria-label": description]) {
                tag("title") { title }
                background
                for decade in decades { horizontalGridLine(decade) }
                verticalGridLines
                for line in lines { polyline(line) }
            }
        }
    }

    private var background: HTML {
        guard let shade else { return HTML() }
        let from = x(shade.lowerBound)
        let to = x(shade.upperBound)
        return SVG.rectangle(class: "shade", x: from, y: Self.top, width: to - from, height: Self.bottom - Self.top)
    }

    private func horizontalGridLine(_ decade: Int) -> HTML {
        let time = pow(10, Double(decade))
        let name = time < 1_000 ? "\(time < 1 ? "\(time)" : "\(Int(time))") ms" : "\(Int(time / 1_000)) s"
        return HTML {
            SVG.horizontalLine(class: "grid", y: y(time), from: Self.left, to: Self.width - Self.right)
            SVG.text(name, class: "end", x: Self.left - 8, y: y(time) + 4)
        }
    }

    @HTMLBuilder private var verticalGridLines: HTML {
        for tick in ticks {
            SVG.verticalLine(class: "grid", x: x(tick.x), from: Self.top, to: Self.bottom)
            SVG.text(tick.name, class: "middle", x: x(tick.x), y: Self.bottom + 22)
        }
    }

    private func polyline(_ line: Line) -> HTML {
        let points = SVG.points(line.points.map { (x: x($0.x), y: y($0.milliseconds)) })
        return tag("polyline", ["class": "rate", "style": Self.colourStyle(line), "points": points]) {}
    }

    private static func colourStyle(_ line: Line) -> String { "--colour: var(--\(line.colour))" }

    /// The CSS for pages with such plots.
    static let style: StaticString = """
        :root { --first: #0b5cad; --second: #d2600a; --third: #7a4fc2; --fourth: #0b7f77; --fifth: #b0308f; }
        @media (prefers-color-scheme: dark) {
          :root { --first: #6bb1ff; --second: #ffa04d; --third: #b79bff; --fourth: #45cfc4; --fifth: #ee85d3; } }
        .rate { stroke-width: 2; } .shade { fill: var(--bad-shade); }
        """
    /// The colours in ``style``.
    static let colours = ["first", "second", "third", "fourth", "fifth"]
}
