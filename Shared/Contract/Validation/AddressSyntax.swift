/// Checks whether mail can be sent to an e-mail address. A sale and a change require this of a new address.
/// `Rules.email` is looser, because stored addresses must remain usable in queries and erasures.
package enum AddressSyntax {
    /// A description of a valid address, which completes the sentence "must be …".
    package static let expectation = "one e-mail address and nothing else"

    /// Whether SMTP commands and mail headers can carry the address without quoting.
    ///
    /// Quoted local parts (`"a b"@example.com`), white space, control characters and angle brackets are refused on
    /// purpose: a server could misread them.
    package static func isUsable(_ address: String) -> Bool {
        let parts = address.split(separator: "@", omittingEmptySubsequences: false)
        guard parts.count == 2, address.utf8.count <= 1000 else { return false }
        return !parts[0].isEmpty && parts[0].unicodeScalars.allSatisfy(isAllowedInLocalPart) && isDomain(parts[1])
    }

    /// Whether the address is usable and its domain is fully qualified. A private mail server may deliver to a domain
    /// without a dot, but in an address that a person has typed, the end is probably missing.
    package static func isComplete(_ address: String) -> Bool {
        let domain = address.drop { $0 != "@" }.dropFirst()
        return isUsable(address) && (domain.contains(".") || domain.hasPrefix("[") || domain == "localhost")
    }

    private static func isDomain(_ text: Substring) -> Bool {
        if text.hasPrefix("["), text.hasSuffix("]") {
            let literal = text.dropFirst().dropLast()
            return !literal.isEmpty && literal.allSatisfy { $0.isASCII && isAlphanumeric($0, or: ".:-") }
        }
        return text.split(separator: ".", omittingEmptySubsequences: false).allSatisfy { label in
            !label.isEmpty && label.allSatisfy { isAlphanumeric($0, or: "-_") }
                && label.unicodeScalars.allSatisfy(isVisible)
        }
    }

    /// Whether a character is RFC 5322's atext, a dot, or a visible non-ASCII character (RFC 6532).
    private static func isAllowedInLocalPart(_ scalar: Unicode.Scalar) -> Bool {
        scalar.isASCII ? isAlphanumeric(Character(scalar), or: ".!#$%&'*+-/=?^_`{|}~") : isVisible(scalar)
    }

    private static func isAlphanumeric(_ character: Character, or others: String) -> Bool {
        // In some scripts, a letter forms one `Character` with whatever follows it, which could hide an ASCII
        // delimiter.
        guard !character.unicodeScalars.dropFirst().contains(where: \.isASCII) else { return false }
        return character.isLetter || character.isNumber || others.contains(character)
    }

    private static func isVisible(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.properties.generalCategory {
        case .control, .format, .lineSeparator, .paragraphSeparator, .spaceSeparator, .surrogate, .privateUse,
            .unassigned:
            false
        default: true
        }
    }
}
