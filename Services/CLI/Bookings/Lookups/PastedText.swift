import CarameloContract

/// Extracts a booking number, id, address or name from text that a user has pasted from a mail.
enum PastedText {
    /// The words, folded, that mails put before a number or an id.
    private static let labels: Set<String> = [
        "reserva", "numero", "solicitud", "referencia", "grupo", "booking", "number", "request", "reference", "group",
        "id",
    ]
    private static let punctuation = "\"'“”‘’«»<>()[]#.,;:·!¡?¿*"

    /// Extracts the id or number from a command's argument. A text that is already a valid id is returned unchanged.
    static func name(in text: String) -> String { text.utf8.allSatisfy(Contract.isOfID) ? text : searchTerm(of: text) }

    /// Returns the e-mail address in the text, or else a labelled number or id, or else the text after the last colon.
    static func searchTerm(of pasted: String) -> String {
        let text = pasted.cleaned
        let words = text.split { $0 == " " || ":<>".contains($0) }.map(trimmed).filter { !$0.isEmpty }
        if let address = words.first(where: { $0.contains("@") }) { return String(address.prefix { $0 != "?" }) }
        // Match a line such as `Número de reserva: 11 · Destino: Cali`, or a subject such as
        // `Booking 11 to Cali: confirmed`.
        if let label = words.firstIndex(where: { labels.contains($0.folded) }),
            let value = words[(label + 1)...].first(where: { $0.contains(where: \.isNumber) })
        {
            return value
        }
        // Match a line such as `Pasajero: Marta Ruiz`.
        let value = trimmed(text.split(separator: ":").last ?? "")
        return value.isEmpty ? text : value
    }

    private static func trimmed(_ text: Substring) -> String {
        var rest = text.drop { $0 == " " || punctuation.contains($0) }
        while let last = rest.last, last == " " || punctuation.contains(last) { rest.removeLast() }
        return String(rest)
    }
}
