import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloWebPages

/// Formats a number of letters, such as "1 letter" or "3 letters".
func count(_ letters: Int) -> String { NumberFormat.count(letters, "letter") }

func badge(_ status: String) -> HTML { tag("span", ["class": "badge \(status)"]) { status } }

/// Links to the parent list and to the item that the page shows.
func breadcrumbs(_ list: String, _ path: String, _ id: String) -> HTML {
    tag("p", ["class": "crumbs"]) {
        link(list, path)
        " / "
        tag("a", ["href": "\(path)/\(id.percentEncoded)"]) { tag("code") { id } }
    }
}

func letterLink(_ id: String) -> HTML { tag("a", ["href": "/letters/\(id)"]) { tag("code") { id } } }

/// A list of a body's validation problems. Nothing is rendered for a valid body.
@HTMLBuilder func list(_ problems: [Problem]) -> HTML {
    if !problems.isEmpty {
        tag("ul", ["class": "problems"]) { for problem in problems { tag("li") { "✘ \(problem.inWords)" } } }
    }
}

/// The letters that a bulk edit skips, with the reasons.
@HTMLBuilder func list(_ skippedLetters: [BulkEditResult.Skipped]) -> HTML {
    if !skippedLetters.isEmpty {
        tag("ul", ["class": "problems"]) {
            for skipped in skippedLetters {
                tag("li") {
                    "✘ \(count(skipped.letters)) skipped, such as "
                    letterLink(skipped.example)
                    ": \(skipped.reason)"
                }
            }
        }
    }
}

/// The input field for the reason of an action.
func reasonField(isNeeded: Bool = false, _ reason: String? = nil) -> HTML {
    field(
        "Why", "why", reason, ["required": isNeeded ? "" : nil, "maxlength": "500"],
        hint: isNeeded ? "Stored in the history." : "Optional; stored in the history.")
}

func difference(_ lines: [LetterDifference.Line]) -> HTML {
    tag("pre", ["class": "code diff", "tabindex": "0"]) {
        for line in lines {
            switch line.change {
            case .kept: tag("span", ["class": "line"]) { "  " + line.text }
            case .removed: tag("del", ["class": "line"]) { "- " + line.text }
            case .added: tag("ins", ["class": "line"]) { "+ " + line.text }
            }
            "\n"
        }
    }
}

/// The last 24 hours as bars, one for each hour.
func sparkline(_ trend: [Int]) -> HTML {
    let peak = max(1, trend.max() ?? 0)
    let sum = trend.reduce(0, +)
    let text = sum == 0 ? "none in the last 24 hours" : "\(NumberFormat.count(sum)) in the last 24 hours"
    return tag(
        "svg",
        [
            "class": "trend", "viewBox": "0 0 96 24", "role": "img", "aria-label": text, "preserveAspectRatio": "none",
        ]
    ) {
        tag("title") { text }
        for (hour, count) in trend.enumerated() {
            let height = count == 0 ? 1 : max(2, count * 24 / peak)
            tag(
                "rect",
                [
                    "x": "\(hour * 4)", "y": "\(24 - height)", "width": "3", "height": "\(height)",
                    "class": count == 0 ? "none" : nil,
                ]
            ) { "" }
        }
    }
}
