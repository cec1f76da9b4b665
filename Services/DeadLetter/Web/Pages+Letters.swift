import CarameloCommandLine
import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloWebPages

extension Pages {
    private static let pageSize = 50

    /// The paginated list of letters, with a filter form.
    func letters(_ context: RequestContext) async throws -> Response {
        let selection = try LetterSelection(context.query)
        var request = LetterQuestion(selection)
        request.limit = Self.pageSize
        request.after = context.query["after"].flatMap { Int($0) }
        let found = try await api.list(request.checked())
        let isFirst = request.after == nil
        return context.page("Letters") {
            tag("h1") { "Letters" }
            filterForm(context.query, selection)
            tag("div", ["class": "toolbar"]) {
                tag("p", ["class": "quiet"]) { caption(found, isFirst: isFirst) }
                if !found.letters.isEmpty {
                    pageLink("Replay these…", "/replay", selection.formForAction, .secondary)
                    pageLink("Edit these…", "/edit", selection.formForAction, .secondary)
                    pageLink("Discard these…", "/discard", selection.formForAction, .plain)
                    pageLink("Export", "/export", selection.form, .plain)
                }
                linkButton("Import…", "/import", .plain)
            }
            if found.letters.isEmpty {
                tag("p", ["class": "empty"]) { "No letter matches." }
            } else {
                tag("form", ["method": "get", "action": "/replay"]) {
                    table(found.letters)
                    actions {
                        button("Replay selected…")
                        button("Edit selected…", to: "/edit")
                        button("Discard selected…", .plain, to: "/discard")
                    }
                }
            }
            tag("nav", ["class": "actions", "aria-label": "Pages"]) {
                if !isFirst { pageLink("First page", "/letters", selection.form, .plain) }
                if let next = found.next {
                    pageLink("Next page", "/letters", selection.form + ["after": "\(next)"], .secondary)
                }
            }
        }
    }

    private func caption(_ found: LetterPage, isFirst: Bool) -> String {
        let shown = found.letters.count
        guard isFirst, let total = found.next == nil ? shown : found.total else {
            return "\(count(shown)) on this page, the latest first"
        }
        if total == shown { return "\(count(total)), the latest first" }
        return "the \(shown) latest of \(count(total))"
    }

    /// - Parameter filter: the submitted fields, which are shown as the user typed them.
    private func filterForm(_ filter: Form, _ selection: LetterSelection) -> HTML {
        let hasMore = ["queue", "reason", "service", "since", "until"].contains { filter[$0] != nil }
        let action = searchAction("/letters")
        return tag("form", ["method": "post", "action": action, "class": "filters", "role": "search"]) {
            if let group = filter["group"] {
                tag("p", ["class": "note"]) {
                    "Only letters with the same kind of error (group "
                    tag("code") { group }
                    "). "
                    link("Show all", "/letters")
                }
                hidden("group", group)
            }
            tag("div", ["class": "row"]) {
                field(
                    "Search", "contains", filter["contains"], ["placeholder": "in body, error or message id"],
                    type: "search")
                choiceField(
                    "Status", "status", LetterSelection.Status.allCases.map(\.rawValue),
                    chosen: selection.effectiveStatus.rawValue)
                button("Show", .primary)
            }
            tag("details", ["open": hasMore ? "" : nil]) {
                tag("summary") { "More filters" }
                tag("div", ["class": "row"]) {
                    field("Queue", "queue", filter["queue"])
                    field("Reason", "reason", filter["reason"])
                    field("Service", "service", filter["service"])
                    field("Since", "since", filter["since"], ["placeholder": "2h, 3d, 2026-11-21"])
                    field("Until", "until", filter["until"], ["placeholder": "1h, 2026-11-21T10:00:00Z"])
                }
            }
        }
    }

    private func table(_ letters: [LetterLine]) -> HTML {
        tag("table", ["class": "letters"]) {
            tag("thead") {
                tag("tr") {
                    tag("th", ["scope": "col"]) { tag("span", ["class": "unseen"]) { "Tick" } }
                    for name in ["Error", "Queue", "Dead-lettered", "Attempts", "Status"] {
                        tag("th", ["scope": "col"]) { name }
                    }
                }
            }
            tag("tbody") { for letter in letters { row(letter) } }
        }
    }

    private func row(_ letter: LetterLine) -> HTML {
        tag("tr") {
            tag("td", ["class": "tick"]) {
                tag(
                    "input",
                    ["type": "checkbox", "name": "id", "value": letter.id, "aria-label": "Letter \(letter.id)"])
            }
            tag("td", ["class": "error"]) {
                link(letter.detail.isEmpty ? letter.reason : letter.detail.cut(to: 160), "/letters/\(letter.id)")
                tag("p", ["class": "quiet"]) {
                    tag("span", ["class": "reason"]) { letter.reason }
                    tag("code") { letter.id }
                    if let login = letter.login { tag("span") { " from \(login)" } }
                }
            }
            tag("td", ["data-label": "Queue"]) { letter.queue }
            tag("td", ["data-label": "Dead-lettered", "class": "nowrap"]) { time(letter.at) }
            tag("td", ["data-label": "Attempts", "class": "number"]) { NumberFormat.count(letter.attempts) }
            tag("td", ["data-label": "Status"]) { badge(letter.status.rawValue) }
        }
    }
}
