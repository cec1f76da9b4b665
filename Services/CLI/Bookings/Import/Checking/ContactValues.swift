import CarameloContract

extension Heading {
    /// The phone or language field that the heading names.
    var contactField: ImportField? {
        guard remarks.isDisjoint(with: [.other, .companion, .buyer]) else { return nil }
        if ["language", "idioma"].contains(start) { return .language }
        let phones = [
            "phone", "phonenumber", "telephone", "mobile", "mobilephone", "tel", "telefono", "numerodetelefono",
            "celular", "movil",
        ]
        return phones.contains(start) ? .phone : nil
    }
}

extension ImportRow {
    private static let languageNames = ["espanol": "es", "spanish": "es", "ingles": "en", "english": "en"]

    /// Adds the phone number and the language. An unusable value is reported, but does not prevent the booking.
    mutating func addContact(from values: ImportValues) {
        for field in ImportField.ofContact where values[field] != nil {
            let text = values.text(field).cleaned
            if field == .phone, Self.isPhone(text) {
                request.phone = text
            } else if field == .language, let code = Self.languageNames[text.folded] ?? PassengerLanguage.code(of: text)
            {
                request.language = code
            } else {
                ignored.append(text.isEmpty ? field.name : "\(field.name) \(text.shown)")
            }
        }
    }

    /// Rejects scientific notation such as `5.73E+11`, in which a spreadsheet has dropped the last digits.
    private static func isPhone(_ text: String) -> Bool {
        Contact.isValid(phone: text) && text.contains(where: \.isNumber) && !text.isSpreadsheetError
            && !text.contains("E+") && !text.hasLostLetter
    }
}
