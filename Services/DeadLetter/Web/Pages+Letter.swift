import CarameloCommandLine
import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloWebPages

extension Pages {
    /// Loads the letter whose id is in the URL's path.
    /// - Parameter maxSize: the size in bytes above which the body is omitted.
    func detail(_ context: RequestContext, maxSize: Int = 1 << 20) async throws -> LetterDetail {
        try await api.show(LetterQuestion(id: context.id).checked(), maxSize: maxSize)
    }

    /// The page that shows one letter with its body, headers and history.
    func letter(_ context: RequestContext) async throws -> Response {
        let detail = try await detail(context)
        let letter = detail.letter
        return context.page("Letter \(letter.id)") {
            breadcrumbs("Letters", "/letters", letter.id)
            tag("h1") {
                letter.detail.isEmpty ? letter.reason : letter.detail.cut(to: 300)
                " "
                badge(letter.status.rawValue)
            }
            toolbar(detail)
            if let packaging = detail.packaging, letter.status == .open {
                tag("p", ["class": "note"]) {
                    "The body \(packaging). "
                    link("Unpack it…", (["id": letter.id, "unpack": "1"] as Form).link("/edit"))
                    " "
                    link(
                        "Unpack all of this kind…",
                        (["group": letter.group, "unpack": "1"] as Form).link("/edit"))
                }
            }
            facts(letter, booking: detail.booking)
            body(detail)
            tag("section", ["aria-labelledby": "headers"]) {
                tag("h2", ["id": "headers"]) { "Headers and properties" }
                tag("dl", ["class": "headers"]) {
                    for (name, value) in detail.senderHeaders { fact(name) { tag("code") { value } } }
                }
            }
            history(detail.history)
        }
    }

    /// Returns the letter's current body as a download.
    func body(_ context: RequestContext) async throws -> Response {
        let detail = try await detail(context, maxSize: .max)
        return file("\(detail.letter.id).body", "application/octet-stream", .bytes(detail.letter.bytes ?? []))
    }

    private func toolbar(_ detail: LetterDetail) -> HTML {
        let letterFilter: Form = ["id": detail.letter.id]
        let canUndo = detail.history.contains { ["discarded", "edited"].contains($0.kind) && $0.undone != true }
        let isValid = detail.problems.isEmpty
        return actions {
            if detail.letter.status == .open {
                linkButton("Edit…", "/letters/\(detail.letter.id)/edit", isValid ? .secondary : .primary)
                linkButton("Replay…", letterFilter.link("/replay"), isValid ? .primary : .secondary)
                linkButton("Discard…", letterFilter.link("/discard"))
            }
            if canUndo { linkButton("Undo…", (["letter": detail.letter.id] as Form).link("/undo")) }
            linkButton("Export", letterFilter.link("/export"), .plain)
        }
    }

    private func facts(_ letter: LetterLine, booking: String?) -> HTML {
        tag("dl", ["class": "facts"]) {
            if let booking { fact("Booking") { bookingLink(booking) } }
            fact("Reason") { letter.reason }
            fact("Queue") { letter.queue }
            fact("Service") { letter.service ?? "not a Caramelo service" }
            fact("Dead-lettered") { exactTime(letter.at) }
            fact("First failed") { exactTime(letter.firstFailedAt) }
            fact("Attempts") { NumberFormat.count(letter.attempts) }
            if let first = letter.firstError, first != letter.detail { fact("First error") { first } }
            fact("Published to") { letter.origin }
            fact("Login") { letter.loginText }
            fact("Message id") { tag("code") { letter.messageID ?? "none" } }
            fact("Same error") {
                link("other letters of this kind", (["group": letter.group] as Form).link("/letters"))
            }
        }
    }

    private func bookingLink(_ requestID: String) -> HTML {
        guard let statisticsURL else { return tag("code") { requestID } }
        let path = statisticsURL + (statisticsURL.hasSuffix("/") ? "booking" : "/booking")
        return link(requestID, (["id": requestID] as Form).link(path))
    }

    private func fact(_ name: String, @HTMLBuilder _ value: () -> HTML) -> HTML {
        tag("div") {
            tag("dt") { name }
            tag("dd", [:], value)
        }
    }

    private func body(_ detail: LetterDetail) -> HTML {
        tag("section", ["aria-labelledby": "body"]) {
            tag("h2", ["id": "body"]) {
                "Body "
                tag("span", ["class": "quiet"]) { "\(NumberFormat.count(detail.letter.size)) bytes" }
                " "
                tag("a", ["class": "quiet", "href": "/letters/\(detail.letter.id)/body"]) { "Download" }
            }
            if let bytes = detail.letter.bytes {
                code(ReadableBody(bytes, problems: detail.problems))
            } else {
                tag("p", ["class": "empty"]) { "The body is too large to show." }
            }
            if let original = detail.original {
                tag("details") {
                    tag("summary") { "The original body" }
                    code(ReadableBody(Array(original.utf8), problems: []))
                }
            }
        }
    }

    /// A body, with the problems beside its lines.
    private func code(_ body: ReadableBody) -> HTML {
        HTML {
            tag("pre", ["class": "code", "tabindex": "0"]) {
                for line in body.lines {
                    tag("span", ["class": line.problem == nil ? "line" : "line wrong"]) {
                        line.text
                        if let problem = line.problem { tag("mark") { "✘ \(problem)" } }
                    }
                    "\n"
                }
            }
            if body.isTruncated {
                tag("p", ["class": "quiet"]) { "Only the first lines are shown; download it for the rest." }
            }
            list(body.otherProblems)
        }
    }

    private func history(_ history: [LetterEvent]) -> HTML {
        tag("section", ["aria-labelledby": "history"]) {
            tag("h2", ["id": "history"]) { "History" }
            if history.isEmpty { tag("p", ["class": "quiet"]) { "No actions yet." } }
            tag("ol", ["class": "history"]) {
                for event in history {
                    tag("li", ["class": event.undone == true ? "undone" : nil]) {
                        tag("strong") { event.kind }
                        if let by = event.by { " by \(by)" }
                        if event.undone == true { ", later undone" }
                        " "
                        tag("span", ["class": "quiet"]) { exactTime(event.at) }
                        if let reason = event.reason { tag("p") { reason } }
                        actionLink(event)
                    }
                }
            }
        }
    }

    private func actionLink(_ event: LetterEvent) -> HTML {
        guard let action = event.action else { return HTML() }
        switch event.kind {
        case "sent", "replayed", "failed": return link("The replay", "/replays/\(action.percentEncoded)")
        case "discarded", "edited":
            return event.undone == true ? HTML() : link("Undo…", (["action": action] as Form).link("/undo"))
        default: return HTML()
        }
    }
}
