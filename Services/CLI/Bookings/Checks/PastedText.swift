import CarameloContract

/// Takes the number, id, address or name out of what people copy from a mail.
enum PastedText {
    /// The words, folded, that mails put before a number or an id.
    private static let labels: Set<String> = [
        "reserva", "numero", "solicitud", "referencia", "grupo", "booking", "number", "request", "reference", "group",
        "id",
    ]
    private static let punctuation = "\"'“”‘’«»<>()[]#.,;:·!¡?¿*"

    /// The id or number in a command's argument. A text that can be an id is not changed.
    static func name(in text: String) -> String { text.utf8.allSatisfy(Contract.isOfID) ? text : searchTerm(of: text) }

    static func searchTerm(of pasted: String) -> String {
        let text = joiningDots(pasted.cleaned)
        let words = text.split { $0 == " " || ":<>".contains($0) }.map(trimmed).filter { !$0.isEmpty }
        if let address = words.first(where: { $0.contains("@") }) { return String(address.prefix { $0 != "?" }) }
        // `Número de reserva: 11 · Destino: Cali`, or a subject such as `Booking 11 to Cali: confirmed`.
        if let label = words.firstIndex(where: { labels.contains($0.folded) }),
            let value = words[(label + 1)...].first(where: { $0.contains(where: \.isNumber) })
        {
            return value
        }
        // `Pasajero: Marta Ruiz`
        let value = trimmed(text.split(separator: ":").last ?? "")
        return value.isEmpty ? text : value
    }

    /// Mails of 0.3 and before have a blank after each dot of an id. Initials, as in `J. Pérez`, keep theirs.
    private static func joiningDots(_ text: String) -> String {
        var words: [Substring] = []
        // From the end, because the digits that mark an id may be in its last part only.
        for word in text.split(separator: " ").reversed() {
            guard let rest = words.last, word.hasSuffix("."), continuesID(word, rest) else {
                words.append(word)
                continue
            }
            words[words.count - 1] = word + rest
        }
        return words.reversed().joined(separator: " ")
    }

    private static func continuesID(_ start: Substring, _ rest: Substring) -> Bool {
        let whole = trimmed(start + rest)
        // Neither `No. 11` nor the end of a sentence, as in `11. Gracias`.
        let isAbbreviation = ["no", "nro", "num"].contains(String(start).folded)
        let beginsSentence = rest.first?.isUppercase == true && !rest.contains(where: \.isNumber)
        let looksLikeID = whole.utf8.allSatisfy(Contract.isOfID) && whole.contains(where: \.isNumber)
        return looksLikeID && !isAbbreviation && !beginsSentence
    }

    private static func trimmed(_ text: Substring) -> String {
        var rest = text.drop { $0 == " " || punctuation.contains($0) }
        while let last = rest.last, last == " " || punctuation.contains(last) { rest.removeLast() }
        return String(rest)
    }
}
