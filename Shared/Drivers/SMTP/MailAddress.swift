import CarameloContract

/// An e-mail address that needs no quoting in SMTP commands and mail headers: see `AddressSyntax`.
package struct MailAddress: Sendable, Hashable, CustomStringConvertible {
    /// The whole address.
    package let description: String
    /// The part after the `@`.
    package let domain: String
    /// Whether the address has non-ASCII characters, which require a server with SMTPUTF8 (RFC 6531).
    package let needsSMTPUTF8: Bool

    /// Returns `nil` if the address is malformed or would need quoting.
    package init?(_ text: String) {
        guard AddressSyntax.isUsable(text) else { return nil }
        description = text
        domain = String(text.drop { $0 != "@" }.dropFirst())
        needsSMTPUTF8 = !text.utf8.allSatisfy { $0 < 0x80 }
    }
}

/// A sender or recipient: an address and a display name.
package struct Mailbox: Sendable, Equatable {
    /// The display name, which may be empty.
    package let name: String
    package let address: MailAddress

    /// Removes line ends and control characters from the name.
    package init(name: String = "", address: MailAddress) {
        self.name = name.onOneLine
        self.address = address
    }

    /// Parses `address`, `Name <address>` or `"Name" <address>`. Returns `nil` for any other form.
    package init?(_ text: String) {
        guard text.hasSuffix(">"), let open = text.lastIndex(of: "<") else {
            guard let address = MailAddress(text) else { return nil }
            self.init(address: address)
            return
        }
        var name = text[..<open].drop { $0 == " " }
        while name.last == " " { name.removeLast() }
        if name.count > 1, name.hasPrefix("\""), name.hasSuffix("\"") { name = name.dropFirst().dropLast() }
        let inside = text[text.index(after: open)...].dropLast()
        guard let address = MailAddress(String(inside)), !name.contains(where: { "<>\"\\".contains($0) }),
            name.unicodeScalars.allSatisfy({ $0.properties.generalCategory != .control })
        else { return nil }
        self.init(name: String(name), address: address)
    }
}

extension String {
    /// The text as a single, trimmed line. Each run of white space or control characters becomes one space, and
    /// invisible and bidirectional formatting characters are removed.
    package var onOneLine: String {
        var line: [UInt8] = []
        line.reserveCapacity(utf8.count)
        var isGap = false
        for scalar in unicodeScalars {
            // Looking up a category is slow, and most characters are visible ASCII.
            switch 0x21...0x7E ~= scalar.value ? nil : scalar.properties.generalCategory {
            case .control, .lineSeparator, .paragraphSeparator, .spaceSeparator: isGap = true
            case .format where scalar != "\u{200D}" && scalar != "\u{200C}": break  // joiners belong to words and emoji
            default:
                if isGap, !line.isEmpty { line.append(UInt8(ascii: " ")) }
                isGap = false
                for byte in scalar.utf8 { line.append(byte) }
            }
        }
        return String(decoding: line, as: UTF8.self)
    }
}
