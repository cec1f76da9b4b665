import CarameloContract
import CarameloHTML

/// The visual emphasis of a button. The raw value is its CSS class.
package enum ButtonRole: String, Sendable {
    /// The action that most users want next.
    case primary
    /// An alternative action.
    case secondary
    /// An action that may cause damage.
    case danger
    /// An action that is rarely needed.
    case plain
}

/// A submit button.
/// - Parameters:
///   - name: the name of the field that is submitted with `value`, to identify the pressed button.
///   - path: the path to which the form is submitted, instead of the form's own action.
///   - skipsChecks: whether required fields may be empty.
package func button(
    _ text: String, _ role: ButtonRole = .secondary, name: String? = nil, value: String? = nil, to path: String? = nil,
    skipsChecks: Bool = false
) -> HTML {
    tag(
        "button",
        [
            "class": role.rawValue, "name": name, "value": value, "formaction": path,
            "formnovalidate": skipsChecks ? "" : nil,
        ]
    ) { text }
}

package func linkButton(_ text: String, _ href: String, _ role: ButtonRole = .secondary) -> HTML {
    tag("a", ["class": "button \(role.rawValue)", "href": href]) { text }
}

/// A row of buttons.
package func actions(@HTMLBuilder _ buttons: () -> HTML) -> HTML { tag("div", ["class": "actions"], buttons) }

package func link(_ text: String, _ href: String) -> HTML { tag("a", ["href": href]) { text } }

/// A hidden form field.
package func hidden(_ name: String, _ value: String?) -> HTML {
    tag("input", ["type": "hidden", "name": name, "value": value])
}

/// Wraps a field with its label and an optional hint.
private func labelled(_ label: String, _ id: String, hint: String?, _ field: () -> HTML) -> HTML {
    tag("div", ["class": "field"]) {
        tag("label", ["for": "f-\(id)"]) { label }
        field()
        if let hint { tag("p", ["class": "hint", "id": "h-\(id)"]) { hint } }
    }
}

/// An input field with a label.
/// - Parameter more: further attributes. Only the attributes that this function names are used.
package func field(
    _ label: String, _ name: String, _ value: String? = nil, _ more: KeyValuePairs<StaticString, String?> = [:],
    type: String = "text", hint: String? = nil
) -> HTML {
    func given(_ attribute: String) -> String? { more.first { "\($0.key)" == attribute }?.value }
    return labelled(label, name, hint: hint) {
        tag(
            "input",
            [
                "id": "f-\(name)", "name": name, "type": type, "value": value, "required": given("required"),
                "autocomplete": given("autocomplete") ?? "off", "placeholder": given("placeholder"),
                "min": given("min"), "max": given("max"), "maxlength": given("maxlength"), "list": given("list"),
                "aria-describedby": hint == nil ? nil : "h-\(name)",
            ])
    }
}

package func codeField(_ label: String, _ name: String, _ text: String, lines: Int, hint: String? = nil) -> HTML {
    labelled(label, name, hint: hint) {
        HTML.textarea(
            [
                "id": "f-\(name)", "name": name, "rows": "\(lines)", "spellcheck": "false", "class": "code",
                "autocapitalize": "off", "autocomplete": "off", "aria-describedby": hint == nil ? nil : "h-\(name)",
            ], text)
    }
}

/// A drop-down list with a label.
package func choiceField(_ label: String, _ name: String, _ choices: [String], chosen: String?) -> HTML {
    labelled(label, name, hint: nil) {
        tag("select", ["id": "f-\(name)", "name": name]) {
            for choice in choices {
                tag("option", ["value": choice, "selected": choice == chosen ? "" : nil]) { choice }
            }
        }
    }
}

/// A checkbox or, with `isRadioButton`, a radio button.
package func checkbox(
    _ label: String, _ name: String, _ value: String = "1", isChecked: Bool = false, isRequired: Bool = false,
    isRadioButton: Bool = false, explanation: String = ""
) -> HTML {
    tag("label", ["class": "check"]) {
        tag(
            "input",
            [
                "type": isRadioButton ? "radio" : "checkbox", "name": name, "value": value,
                "checked": isChecked ? "" : nil, "required": isRequired ? "" : nil,
            ])
        tag("span") {
            if explanation.isEmpty {
                label
            } else {
                tag("strong") { label }
                ": \(explanation)"
            }
        }
    }
}

/// An error message, which screen readers announce immediately.
package func alert(_ text: String) -> HTML { tag("p", ["class": "alert", "role": "alert"]) { text } }

/// A relative time such as `5 min ago`, with the exact time as its tooltip.
package func time(_ time: Timestamp) -> HTML {
    tag("time", ["datetime": time.description, "title": "\(time.plain) UTC"]) { time.ago }
}

/// A time in UTC to the second.
package func exactTime(_ time: Timestamp) -> HTML {
    tag("time", ["datetime": time.description, "title": time.ago]) { "\(time.plain) UTC" }
}

extension Timestamp {
    /// Date and time to the second, in UTC.
    fileprivate var plain: String { String(description.prefix(19).replacing("T", with: " ")) }

    /// The relative time, or the date if the time is more than a week ago.
    fileprivate var ago: String {
        let seconds = (Timestamp.now.milliseconds - milliseconds) / 1_000
        return switch seconds {
        case ..<(-5): plain
        case ..<5: "just now"
        case ..<60: "\(seconds) s ago"
        case ..<3_600: "\(seconds / 60) min ago"
        case ..<86_400: "\(seconds / 3_600) h ago"
        case ..<604_800: "\(seconds / 86_400) d ago"
        default: String(plain.prefix(10))
        }
    }
}

extension Problem {
    package var inWords: String { field == "body" ? problem : "\(field) \(problem)" }
}

extension String {
    /// The text with a capital first letter and a final full stop.
    package var sentence: String { prefix(1).uppercased() + dropFirst() + (hasSuffix(".") ? "" : ".") }

    /// The text without leading and trailing white space.
    package var trimmed: String { Text.trimmed(self) }
}
