import CarameloContract
import CarameloHTML

package enum ButtonRole: String, Sendable {
    /// What most people want to do next.
    case primary
    /// Another way to go on.
    case secondary
    /// Something that may do harm.
    case danger
    /// Something that is seldom wanted.
    case plain
}

/// A button that sends its form.
/// - Parameters:
///   - name: the field that says which button was pressed, with `value`.
///   - path: where it sends the form to, if not to the form's own path.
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

/// Buttons beside each other, below what they are about.
package func actions(@HTMLBuilder _ buttons: () -> HTML) -> HTML { tag("div", ["class": "actions"], buttons) }

package func link(_ text: String, _ href: String) -> HTML { tag("a", ["href": href]) { text } }

/// A field that people don't see.
package func hidden(_ name: String, _ value: String?) -> HTML {
    tag("input", ["type": "hidden", "name": name, "value": value])
}

/// A label, the field that it names, and a hint below it.
private func labelled(_ label: String, _ id: String, hint: String?, _ field: () -> HTML) -> HTML {
    tag("div", ["class": "field"]) {
        tag("label", ["for": "f-\(id)"]) { label }
        field()
        if let hint { tag("p", ["class": "hint", "id": "h-\(id)"]) { hint } }
    }
}

/// An input field.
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

/// A field with a list of choices.
package func choiceField(_ label: String, _ name: String, _ choices: [String], chosen: String?) -> HTML {
    labelled(label, name, hint: nil) {
        tag("select", ["id": "f-\(name)", "name": name]) {
            for choice in choices {
                tag("option", ["value": choice, "selected": choice == chosen ? "" : nil]) { choice }
            }
        }
    }
}

/// A box to tick, or one of several choices of the same name.
package func tickBox(
    _ label: String, _ name: String, _ value: String = "1", isTicked: Bool = false, isRequired: Bool = false,
    isOneOfSeveral: Bool = false, explanation: String = ""
) -> HTML {
    tag("label", ["class": "check"]) {
        tag(
            "input",
            [
                "type": isOneOfSeveral ? "radio" : "checkbox", "name": name, "value": value,
                "checked": isTicked ? "" : nil, "required": isRequired ? "" : nil,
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

/// A message about something that went wrong, which screen readers say at once.
package func alert(_ text: String) -> HTML { tag("p", ["class": "alert", "role": "alert"]) { text } }

/// How long ago a time is; the time itself shows under the mouse.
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

    /// How long ago it is; the date if that is more than a week.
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
    /// With a capital letter and a full stop.
    package var sentence: String { prefix(1).uppercased() + dropFirst() + (hasSuffix(".") ? "" : ".") }

    /// Without white space at either end.
    package var trimmed: String { Text.trimmed(self) }
}
