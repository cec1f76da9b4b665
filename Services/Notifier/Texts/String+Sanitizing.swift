import CarameloSMTP

extension String {
    /// User input, sanitised for mails: a single line with nothing that a mail client would turn into a link. Clients
    /// look for dots and colons inside words, as in `example.com` and `https://`, so a space is inserted after each.
    var sanitizedForMail: String {
        var text = String.UnicodeScalarView()
        for scalar in onOneLine.unicodeScalars {
            if let last = text.last, Self.linkPunctuation.contains(last), scalar != " " { text.append(" ") }
            text.append(scalar)
        }
        return String(text)
    }

    /// A passenger's name, sanitised for mails and cut to a plausible length.
    var sanitizedName: String {
        let name = sanitizedForMail
        return name.count > Self.maxNameLength ? name.prefix(Self.maxNameLength - 1) + "…" : name
    }

    /// Whether a request id can appear unchanged in a mail, so that the reader can copy it. A dot could turn the id
    /// into a link, so a dot is allowed only before a final number, as in the ids of a group's members.
    var isSafeID: Bool {
        let parts = split(separator: ".", omittingEmptySubsequences: false)
        let isPlain = parts[0].allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-" || $0 == "_") }
        let hasMemberSuffix = parts.count == 2 && parts[0] != "www" && UInt(parts[1]) != nil
        return isPlain && (parts.count == 1 || hasMemberSuffix)
    }

    /// The characters that can form a link. Browsers also treat the last three as dots.
    private static let linkPunctuation: Set<Unicode.Scalar> = [".", ":", "\u{3002}", "\u{FF0E}", "\u{FF61}"]
    private static let maxNameLength = 64

    /// An e-mail address, masked for logs: `j***@example.com`.
    var asMaskedAddress: String {
        guard let at = lastIndex(of: "@") else { return "***" }
        return prefix(1) + "***" + self[at...]
    }

    /// The text with all e-mail addresses masked. Use it to log a mail server's reply.
    var withMaskedAddresses: String {
        var text = ""
        var word = ""
        for character in self {
            if character == "@" {
                text += word.isEmpty ? "@" : word.prefix(1) + "***@"
                word = ""
            } else if character.isWhitespace || "<>()[]\"'=:,;".contains(character) {
                text += word + String(character)
                word = ""
            } else {
                word.append(character)
            }
        }
        return text + word
    }
}
