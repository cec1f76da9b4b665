/// Builds the parts of inline SVG plots. Unlike HTML's void elements, an SVG shape always needs an end tag.
package enum SVG {
    /// A coordinate or length, rounded to a tenth of a pixel and without thousands separators.
    package static func number(_ value: Double) -> String {
        let tenths = Int((value * 10).rounded())
        return tenths.isMultiple(of: 10) ? String(tenths / 10) : String(Double(tenths) / 10)
    }

    /// The value of a polyline's `points` attribute.
    package static func points(_ points: [(x: Double, y: Double)]) -> String {
        points.map { "\(number($0.x)),\(number($0.y))" }.joined(separator: " ")
    }

    package static func text(_ text: String, class name: String, x: Double, y: Double) -> HTML {
        tag("text", ["class": name, "x": number(x), "y": number(y)]) { text }
    }

    package static func horizontalLine(class name: String, y: Double, from left: Double, to right: Double) -> HTML {
        tag("path", ["class": name, "d": "M\(number(left)) \(number(y))H\(number(right))"]) {}
    }

    package static func verticalLine(class name: String, x: Double, from top: Double, to bottom: Double) -> HTML {
        tag("path", ["class": name, "d": "M\(number(x)) \(number(top))V\(number(bottom))"]) {}
    }

    /// - Parameter tooltip: the text that a browser shows while the pointer is over the rectangle.
    package static func rectangle(
        class name: String, x: Double, y: Double, width: Double, height: Double, tooltip: String? = nil
    ) -> HTML {
        tag("rect", ["class": name, "x": number(x), "y": number(y), "width": number(width), "height": number(height)]) {
            if let tooltip { tag("title") { tooltip } }
        }
    }
}
