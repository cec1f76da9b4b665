import ArgumentParser
import CarameloContract
import CarameloWebPages

/// Converts selections to and from form fields, which URLs and POST forms share.
extension LetterSelection {
    /// - Throws: `CommandReply` or `CommandError` for an invalid value.
    init(_ form: Form) throws {
        func text(_ name: String) -> String? { (form[name]?.trimmed).flatMap { $0.isEmpty ? nil : $0 } }
        func time(_ name: String) throws(CommandReply) -> Timestamp? {
            guard let text = text(name) else { return nil }
            if let time = Timestamp(argument: text) { return time }
            throw .wrong(name, "must be like 2h, 3d, 2026-11-21 or 2026-11-21T10:00:00Z")
        }
        var request = LetterQuestion()
        request.selection.ids = form.all("id").isEmpty ? nil : form.all("id")
        request.selection.queue = text("queue")
        request.selection.reason = text("reason")
        request.selection.service = text("service")
        request.selection.group = text("group")
        request.selection.contains = text("contains")
        request.selection.since = try time("since")
        request.selection.until = try time("until")
        request.selection.status = text("status").flatMap(Status.init)
        if let status = text("status"), request.selection.status == nil {
            throw CommandReply.wrong("status", "is '\(status)', which is not a valid status")
        }
        self = try request.checked().selection
    }

    /// Reads the selection of a form that changes letters, and throws if the selection has neither ids nor a filter.
    init(forAction form: Form) throws {
        try self.init(form)
        if !isNarrow { throw CommandReply.wrong("no letter", "is selected") }
    }

    var form: Form {
        Form("id", ids ?? []) + [
            "queue": queue, "reason": reason, "service": service, "group": group, "contains": contains,
            "since": since?.description, "until": until?.description, "status": status?.rawValue,
        ]
    }

    /// The fields for a page that acts on these letters. They include even the default status, because such a page
    /// refuses an empty selection.
    var formForAction: Form {
        var selection = self
        selection.status = effectiveStatus
        return selection.form
    }
}
