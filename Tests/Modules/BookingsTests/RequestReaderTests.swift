import CarameloContract
import Testing

@testable import CarameloBookings

@Suite struct RequestReaderTests {
    /// Reads a valid row in which one field is replaced by the given text.
    private func read(
        _ field: ImportField, _ text: String, order: ImportDate.Order? = nil
    ) throws -> (request: BookingRequest?, problem: String?) {
        var values = ImportValues()
        values[.passengerName] = .text("Ana")
        values[.passengerAge] = .text("34")
        values[.email] = .text("a@x.co")
        values[.destination] = .text("Cali")
        values[field] = .text(text)
        switch try RequestReader.read(values, id: "-", lookup: ImportLookup(), order: order) {
        case .request(let request, _): return (request, nil)
        case .problems(let problem): return (nil, problem)
        }
    }

    @Test(arguments: ["34", " 34 ", "34.0", "34,0", "3.4E+01", "3.4e1", "+34"]) func ages(text: String) throws {
        #expect(try read(.passengerAge, text).request?.passengerAge == 34)
    }

    @Test(arguments: ["34.5", "NaN", "inf", "0x22", "treinta", "about 34", "-1", "131", "1e99"])
    func invalidAges(text: String) throws {
        #expect(try read(.passengerAge, text).problem?.hasSuffix("not '\(text)'") == true)
    }

    @Test func flags() throws {
        for text in ["true", "T", "VERDADERO", "S", "Sí", "si", "yes", "1", "1.0"] {
            #expect(try read(.hasPet, text).request?.hasPet == true)
        }
        for text in ["False", "f", "FALSO", "N", "no", "0", "", "NULL", "\\N"] {
            #expect(try read(.hasPet, text).request?.hasPet == false)
        }
        #expect(try read(.hasPet, "2").problem == "has_pet must be true or false, not '2'")
    }

    @Test(arguments: [
        (ImportField.passengerName, "?ucja Wa?ek"), (.passengerName, "Ana Nikoli?"), (.passengerName, "? ??"),
        (.email, "?ucja@x.co"), (.destination, "?ód?"),
    ])
    func questionMarkIsALostLetter(field: ImportField, text: String) throws {
        #expect(try read(field, text).problem?.contains("has lost a letter") == true)
    }

    @Test func questionMarkOfALinkIsNoLostLetter() throws {
        #expect(try read(.email, "mailto:a@x.co?subject=Hola").request?.email == "a@x.co")
    }

    @Test func placeholdersAreMissingValues() throws {
        for text in ["NULL", "\\N", "", " \u{a0}"] {
            #expect(try read(.flightID, text).request?.flightID == nil)
            #expect(try read(.passengerName, text).problem == "passenger_name is missing")
        }
        #expect(try read(.passengerName, "Null").request?.passengerName == "Null")
    }

    @Test(arguments: ["#N/A", "#REF!", "#¡VALOR!", "#¿NOMBRE?", "#DIV/0!", "########"])
    func spreadsheetErrors(text: String) throws {
        for field in ImportField.ofRequests where field != .requestID {
            let problem = try read(field, text).problem
            #expect(problem == "\(field.name) is the spreadsheet error \(text): correct the spreadsheet")
        }
    }

    @Test func times() throws {
        let time = Timestamp("2026-11-21T10:00:00Z")
        for text in [
            "2026-11-21T10:00:00Z", "2026-11-21 10:00:00Z", "2026-11-21 05:00:00-0500", "2026-11-21 10:00:00+00",
            "2026-11-21T15:30:00+05:30",
        ] { #expect(try read(.expiresAt, text).request?.expiresAt == time) }
        for text in ["2026-11-21 10:00:00", "2026-11-21"] {
            #expect(try read(.expiresAt, text).problem?.hasPrefix("expires_at needs a time and its zone") == true)
        }
    }

    /// Error messages make unusual whitespace visible.
    @Test func showsValues() throws {
        #expect("a\u{a0}b ".shown == "'a<U+00A0>b '")
        #expect(try read(.email, "a@x.co; b@x.co").problem?.hasSuffix("not 'a@x.co; b@x.co'") == true)
        #expect(try read(.passengerName, "Ana\0").problem?.hasSuffix("not 'Ana<U+0000>'") == true)
    }

    @Test func dates() {
        func day(_ text: String, _ order: ImportDate.Order? = nil) -> ImportDate? { ImportDate(text, order: order) }
        let expected = Day("1992-04-30").map(ImportDate.day)
        for text in [
            "1992-04-30", "1992/4/30", "30/04/1992", "30-4-1992", "30.04.1992", "4/30/1992", "1992-04-30 00:00:00",
            "1992-04-30T00:00:00", "30 de abril de 1992", "30-ABR-1992", "Apr 30, 1992",
        ] { #expect(day(text) == expected) }
        #expect(day("02/02/1965") == Day("1965-02-02").map(ImportDate.day))
        #expect(day("03/04/1992", .dmy) == Day("1992-04-03").map(ImportDate.day))
        #expect(day("03/04/1992", .mdy) == Day("1992-03-04").map(ImportDate.day))
        #expect(day("30/04/92") == .twoDigitYear)
        for text in ["30/04/1992", "31/31/1992", "1992", "a/b/c", "1992-02-30"] { #expect(day(text, .mdy) == nil) }
        guard case .ambiguous = day("03/04/1992") else {
            Issue.record("3 April or 4 March")
            return
        }
    }

    @Test func datesOfBirth() throws {
        let today = Day(inColombia: .now)
        let born = "\(today.year - 8)-\(today.description.dropFirst(5))"
        if Day(born) != nil { #expect(try read(.passengerAge, born).request?.passengerAge == 8) }
        #expect(try read(.passengerAge, "03/04/1992").problem?.contains("--dates dmy") == true)
        #expect(try read(.passengerAge, "1900-02-03").problem?.contains("'1900-02-03'") == true)
        #expect(try read(.passengerAge, "2999-02-03").problem != nil)
        #expect(try read(.passengerAge, "33724").problem?.contains("perhaps a date") == true)
        let eighth = Day("2018-09-30")
        #expect(Day("2026-09-29").flatMap { eighth?.age(on: $0) } == 7)
        #expect(Day("2026-09-30").flatMap { eighth?.age(on: $0) } == 8)
    }
}
