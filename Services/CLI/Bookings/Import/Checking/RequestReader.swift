import CarameloContract

/// Turns a row into a `booking.request`. It parses the values as people, spreadsheets and databases write them, and
/// validates them against the contract.
struct RequestReader {
    enum Result {
        /// The request, and the date of birth if the row has a date instead of an age.
        case request(BookingRequest, birthDate: Day?)
        /// The row's problems, joined into one message.
        case problems(String)

        var problem: String? { if case .problems(let problem) = self { problem } else { nil } }
    }

    private let lookup: ImportLookup
    private let order: ImportDate.Order?
    private let travelDay: Day?
    private var members: [String: FieldValue] = [:]
    private var problems: [(field: ImportField, text: String)] = []
    private var birthDate: Day?

    /// - Parameters:
    ///   - id: the `request_id` to use if the row has none.
    ///   - travelDay: the day for which the age is calculated from a date of birth. The default is the day of the
    ///     flight, or today if that day is unknown.
    static func read(
        _ values: ImportValues, id: String, lookup: ImportLookup, order: ImportDate.Order?,
        travelDay: Day? = nil
    ) throws(Unreadable) -> Result {
        var reader = RequestReader(lookup: lookup, order: order, travelDay: travelDay)
        reader.members["request_id"] = .text(id)
        for field in ImportField.ofRequests { if let value = values[field] { reader.add(value, field, values) } }
        return try reader.result(values)
    }

    private init(lookup: ImportLookup, order: ImportDate.Order?, travelDay: Day?) {
        self.lookup = lookup
        self.order = order
        self.travelDay = travelDay
    }

    private func result(_ values: ImportValues) throws(Unreadable) -> Result {
        let parsed = try ReceivedRequest(body: JSON.encode(members))
        if let request = parsed.valid, problems.isEmpty { return .request(request, birthDate: birthDate) }
        var texts = problems.map { "\($0.field.name) \($0.text)" }
        let found = Set(problems.map(\.field.name))
        texts += parsed.problems.filter { !found.contains($0.field) }.map { problem in
            let field = ImportField.ofRequests.first { $0.name == problem.field && members[$0.name] != nil }
            let value = field.map(values.text) ?? ""
            return "\(problem.field) \(problem.problem)\(value.isEmpty ? "" : ", not \(value.shown)")"
        }
        return .problems(texts.joined(separator: "; "))
    }

    private mutating func add(_ value: FieldValue, _ field: ImportField, _ values: ImportValues) {
        switch value {
        case .text(let text):
            let text = text.cleaned
            if text.isEmpty || text.isPlaceholder { return }
            if text.isSpreadsheetError {
                return problem(field, "is the spreadsheet error \(text): correct the spreadsheet")
            }
            if hasLostLetter(text, field) {
                return problem(field, "has lost a letter to a wrong encoding: \(text.shown)")
            }
            switch field.kind {
            case .text where field == .email: addAddress(text)
            case .text: members[field.name] = .text(field == .destination ? lookup.destination(text) : text)
            case .number: addAge(text, values)
            case .flag: members[field.name] = text.flag.map(FieldValue.flag) ?? .text(text)
            case .time: addTime(text, field)
            }
        case .number(let number):
            switch field.kind {
            case .text: members[field.name] = .text(String(number))
            case .flag where number == 0 || number == 1: members[field.name] = .flag(number == 1)
            default: members[field.name] = .number(number)
            }
        case .flag, .other: members[field.name] = value
        }
    }

    private func hasLostLetter(_ text: String, _ field: ImportField) -> Bool {
        switch field {
        case .email: text.bareAddress.hasLostLetter
        // An id may contain any character, and an unknown flight is reported anyway.
        case .flightID: text.isGarbled
        default: field.kind == .text ? text.hasLostLetter : text.isGarbled
        }
    }

    private mutating func problem(_ field: ImportField, _ text: String) { problems.append((field, text)) }

    /// Validates the address more strictly than the contract, which requires only an `@`. A cell may contain other text
    /// besides the address, and mail would then be undeliverable.
    private mutating func addAddress(_ text: String) {
        let address = text.bareAddress.cleaned
        members[ImportField.email.name] = .text(address)
        guard address.split(separator: "@").count == 2, !AddressSyntax.isComplete(address) else { return }
        problem(.email, "must be \(AddressSyntax.expectation), not \(text.shown)")
    }

    private mutating func addAge(_ text: String, _ values: ImportValues) {
        let field = ImportField.passengerAge
        // Eight digits are a date without separators.
        if text.utf8.count != 8, let number = Int(text) ?? Self.wholeNumber(text) {
            if let reason = ImportDate.problem(ofSerial: text) { return problem(field, reason) }
            members[field.name] = .number(number)
            return
        }
        switch ImportDate(text, order: order) {
        case .day(let day):
            let travel = travelDay ?? lookup.departure(values.text(.flightID).cleaned) ?? lookup.today
            let age = day.age(on: travel)
            // The range check also catches an age in a date-formatted cell, which a spreadsheet shows as a day in 1900.
            guard (0...115).contains(age) else {
                return problem(field, "can't be derived from \(text.shown): the passenger would be \(age)")
            }
            birthDate = day
            members[field.name] = .number(age)
        case .ambiguous(let day, let other):
            problem(
                field,
                "is a date that may be \(day) or \(other): \(text.shown); add --dates dmy or --dates mdy")
        case .twoDigitYear: problem(field, "is a date whose year needs four digits: \(text.shown)")
        case nil: members[field.name] = .text(text)
        }
    }

    /// Reads whole numbers as pandas and spreadsheets write them: `34.0`, `34,0`, `3.4E+01`.
    private static func wholeNumber(_ text: String) -> Int? {
        guard text.utf8.allSatisfy({ "0123456789.,eE+-".utf8.contains($0) }),
            let number = Double(text.split(separator: ",", omittingEmptySubsequences: false).joined(separator: "."))
        else { return nil }
        return Int(exactly: number)
    }

    private mutating func addTime(_ text: String, _ field: ImportField) {
        let time = text.asTime
        if Timestamp(time) == nil, Timestamp(time + "Z") != nil || Day(text) != nil {
            return problem(field, "needs a time and its zone, as in 2026-11-21T10:00:00-05:00, not \(text.shown)")
        }
        members[field.name] = .text(time)
    }
}

extension String {
    /// The address without `mailto:` or a display name, as in `Eva Ríos <…>`.
    fileprivate var bareAddress: String {
        if hasSuffix(">"), let start = lastIndex(of: "<") { return String(self[index(after: start)...].dropLast()) }
        return lowercased().hasPrefix("mailto:") ? String(dropFirst(7).prefix { $0 != "?" }) : self
    }

    /// Converts a database's `2026-11-21 10:00:00+00` or `…+0530`, with or without seconds, to RFC 3339.
    var asTime: String {
        var time = Array(utf8)
        if time.count > 16, time[13] == UInt8(ascii: ":"), "Z+-".utf8.contains(time[16]) {
            // `2026-11-21 10:00-11:00` is more likely a period than a time with an offset.
            let isPeriod =
                time[10] == UInt8(ascii: " ") && time[16] == UInt8(ascii: "-")
                && time[11..<16].lexicographicallyPrecedes(time[17...])
            if !isPeriod { time.insert(contentsOf: ":00".utf8, at: 16) }
        }
        if time.count > 10, time[10] == UInt8(ascii: " ") { time[10] = UInt8(ascii: "T") }
        if let sign = time.lastIndex(where: { $0 == UInt8(ascii: "+") || $0 == UInt8(ascii: "-") }), sign > 10 {
            let digits = time.count - sign - 1
            if digits == 2 { time += ":00".utf8 }
            if digits == 4 { time.insert(UInt8(ascii: ":"), at: sign + 3) }
        }
        return String(decoding: time, as: UTF8.self)
    }
}
