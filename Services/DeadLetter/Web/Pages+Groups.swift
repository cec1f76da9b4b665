import CarameloCommandLine
import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloWebPages

extension Pages {
    /// The start page, which shows the letters grouped by the kind of error, and the unfinished replays.
    func groups(_ context: RequestContext) async throws -> Response {
        let selection = try LetterSelection(context.query)
        let summary = try await api.summary(LetterQuestion(selection))
        let running = try api.replays().filter { $0.state != .finished }
        let isAll = selection.status == .all
        return context.page("Groups") {
            tag("h1") { "What failed, and why" }
            tag("ul", ["class": "counts"]) {
                for status in LetterStatus.allCases {
                    tag("li") {
                        tag("a", ["href": "/letters?status=\(status.rawValue)"]) {
                            tag("strong") { NumberFormat.count(summary.letters[status.rawValue] ?? 0) }
                            tag("span") { status.rawValue }
                        }
                    }
                }
            }
            for replay in running.prefix(3) {
                tag("p", ["class": replay.state == .stopped ? "alert" : "note"]) {
                    "A replay of \(count(replay.letters)) "
                    replay.state == .stopped
                        ? "is stopped: \(replay.note ?? "stopped by an operator"). " : "is running. "
                    link("View the replay", Self.address(replay))
                }
            }
            tag("div", ["class": "switch"]) {
                tag("a", ["href": "/", "aria-current": isAll ? nil : "true"]) { "Unresolved" }
                tag("a", ["href": "/?status=all", "aria-current": isAll ? "true" : nil]) { "All" }
            }
            if summary.groups.isEmpty {
                tag("p", ["class": "empty"]) {
                    isAll ? "No message has failed so far." : "There are no unresolved letters."
                }
            }
            tag("ul", ["class": "groups"]) { for group in summary.groups { row(group, isAll: isAll) } }
            if summary.more > 0 {
                tag("p", ["class": "quiet"]) { "… and \(NumberFormat.count(summary.more, "more group"))" }
            }
        }
    }

    private func row(_ group: LetterGroup, isAll: Bool) -> HTML {
        let groupFilter: Form = ["group": group.id]
        let shown = groupFilter + ["status": isAll ? "all" : nil]
        return tag("li") {
            tag("div", ["class": "count"]) {
                tag("strong") { NumberFormat.count(isAll ? group.letters : group.unresolved) }
                if isAll { tag("span") { "\(NumberFormat.count(group.unresolved)) unresolved" } }
            }
            tag("div", ["class": "what"]) {
                tag("h2") { link(group.detail.isEmpty ? group.reason : group.detail, shown.link("/letters")) }
                tag("p", ["class": "quiet"]) {
                    tag("span", ["class": "reason"]) { group.reason }
                    tag("span") { group.service ?? "not a Caramelo service" }
                    tag("span") { group.queues.joined(separator: ", ") }
                }
            }
            tag("div", ["class": "when"]) {
                sparkline(group.trend)
                tag("p", ["class": "quiet"]) {
                    tag("span") {
                        group.letters > 1 ? "last " : ""
                        time(group.last)
                    }
                    if group.letters > 1 {
                        tag("span") {
                            "first "
                            time(group.first)
                        }
                    }
                }
            }
            actions {
                if group.unresolved > 0 {
                    linkButton("Replay…", groupFilter.link("/replay"))
                    linkButton("Edit…", groupFilter.link("/edit"), .plain)
                    linkButton("Discard…", groupFilter.link("/discard"), .plain)
                }
            }
        }
    }
}
