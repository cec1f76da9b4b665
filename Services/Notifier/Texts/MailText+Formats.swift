import CarameloContract

extension MailText {
    /// The mail as plain text. Lines end with `\n`.
    var text: String {
        var blocks = [greeting]
        if let warning { blocks.append(warning) }
        blocks += paragraphs
        blocks += sections.map(Self.list)
        blocks.append(help.joined(separator: "\n"))
        if let commentPage { blocks.append("\(invitation) \(commentPage)") }
        if let signature { blocks.append(signature) }
        if !footer.isEmpty { blocks.append(footer.joined(separator: "\n")) }
        return (blocks + [closing]).joined(separator: "\n\n") + "\n"
    }

    /// The mail as an HTML document. Lines end with `\n`.
    var html: String {
        let box = "border:2px solid #b00020;background:#fff3f3;color:#222;padding:.8em"
        let alert = warning.map { "<p style=\"\(box)\"><strong>\($0.asHTML)</strong></p>\n" } ?? ""
        let comment = commentPage.map { "<p><a href=\"\($0.asHTML)\">\(invitation.asHTML)</a></p>\n" } ?? ""
        let airline = signature.map { "<p><strong>\($0.asHTML)</strong></p>\n" } ?? ""
        let rule = "border-top:1px solid #ccc;padding-top:.8em"
        let notes = footer.isEmpty ? "" : "<p style=\"\(rule)\">\(Self.linked(footer))</p>\n"
        return """
            <!DOCTYPE html>
            <html lang="\(language)">
            <head><meta charset="utf-8"><meta name="viewport" content="width=device-width">\
            <title>\(subject.asHTML)</title></head>
            <body style="font-family:sans-serif;color:#222;max-width:36em;margin:1em auto;padding:0 1em">
            <p>\(greeting.asHTML)</p>
            \(alert)\(paragraphs.map { "<p>\($0.asHTML)</p>" }.joined(separator: "\n"))
            \(sections.map(Self.table).joined(separator: "\n"))
            <p>\(Self.linked(help))</p>
            \(comment)\(airline)\(notes)<p style="color:#555;font-size:small">\(closing.asHTML)</p>
            </body>
            </html>

            """
    }

    /// Converts the operator's text to HTML, with a link for each URL. Never pass text that a passenger has entered.
    private static func linked(_ lines: [String]) -> String {
        lines.map { $0.split(separator: " ").map(linked(word:)).joined(separator: " ") }.joined(separator: "<br>\n")
    }

    private static func linked(word: Substring) -> String {
        let start = word.drop { "(<[\"'".contains($0) }
        var url = start
        while let last = url.last, ".,;:!?)>]\"'".contains(last) { url.removeLast() }
        guard ["https://", "http://"].contains(where: { url.hasPrefix($0) && url.count > $0.count }) else {
            return String(word).asHTML
        }
        let address = String(url).asHTML
        return String(word[..<url.startIndex]).asHTML + "<a href=\"\(address)\">\(address)</a>"
            + String(word[url.endIndex...]).asHTML
    }

    private static func list(_ section: Section) -> String {
        (section.title.map { $0 + "\n" } ?? "") + section.rows.map(\.line).joined(separator: "\n")
    }

    private static func table(_ section: Section) -> String {
        let rows = section.rows.map { html($0, in: section) }
        let heading =
            section.title.map { "<h2 style=\"font-size:1.1em;margin:1.2em 0 .3em\">\($0.asHTML)</h2>\n" } ?? ""
        return "\(heading)<table style=\"border-collapse:collapse\">\n\(rows.joined())</table>"
    }

    private static func html(_ row: Row, in section: Section) -> String {
        let value =
            switch row.detail {
            case .departure where section.isVoid: "<s>\(row.value.asHTML)</s>"
            case .number, .flight, .departure: "<strong>\(row.value.asHTML)</strong>"
            case .formerFlight where section.isFormerFlightTaken, .formerDeparture where section.isFormerFlightTaken:
                row.value.asHTML
            case .formerPassenger, .formerFlight, .formerDeparture: "<s>\(row.value.asHTML)</s>"
            default: row.value.asHTML
            }
        // In a mail about a trip, a passenger's label is the booking number, which must not wrap.
        let label = row.detail == .passenger ? row.label.asHTML.replacing(" ", with: "&nbsp;") : row.label.asHTML
        return """
            <tr><th style="text-align:left;vertical-align:top;font-weight:normal;color:#555;padding:.2em 1em .2em 0">\
            \(label)</th><td style="padding:.2em 0">\(value)</td></tr>

            """
    }
}
