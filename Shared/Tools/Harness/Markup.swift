import CarameloContract
import CarameloLanguages

/// HTML or SVG. Text that is interpolated into a literal is escaped; markup is not.
package struct Markup: ExpressibleByStringInterpolation, Sendable {
    package let text: String

    package init(stringLiteral text: String) { self.text = text }

    package init(stringInterpolation parts: Interpolation) { text = parts.text }

    /// Joins pieces with line breaks.
    package init(_ pieces: some Sequence<Markup>) { text = pieces.map(\.text).joined(separator: "\n") }

    package struct Interpolation: StringInterpolationProtocol {
        fileprivate var text = ""

        package init(literalCapacity: Int, interpolationCount: Int) { text.reserveCapacity(literalCapacity * 2) }

        package mutating func appendLiteral(_ literal: String) { text += literal }

        package mutating func appendInterpolation(_ markup: Markup) { text += markup.text }

        package mutating func appendInterpolation(_ plain: String) { text += plain.printable.asHTML }

        /// Numbers have no separators, because browsers read them as coordinates.
        package mutating func appendInterpolation(_ number: Int) { text += String(number) }

        /// Coordinates are rounded to a tenth of a pixel.
        package mutating func appendInterpolation(_ coordinate: Double) {
            let tenths = Int((coordinate * 10).rounded())
            text += tenths.isMultiple(of: 10) ? String(tenths / 10) : String(Double(tenths) / 10)
        }
    }
}
