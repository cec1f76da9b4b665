import CarameloContract
import CarameloLanguages

/// Recognizes English and Spanish headings by their words. A heading with an unknown word matches no column.
extension TimetableColumn {
    /// The meaning of a word in a heading. Words that passenger lists also use are represented by a ``Term``.
    private enum Subject: Hashable {
        case origin, departure, arrival, airport, seats, end, price
        case term(Term)
    }

    private static let stems: [Subject: String] = [
        .origin: "origin origen orig source from desde procedencia",
        .term(.destination): "to hacia hasta",
        .departure: "depart departure departing dep leave salida partida despegue std etd",
        .arrival: "arrive arrival arriving arr llegada llega arribo aterrizaje sta eta",
        .airport: "city ciudad airport aeropuerto",
        .seats: "seat capacity silla asiento cupo puesto plaza capacidad",
        .end: "end close closing cutoff deadline until cierre fin limite",
        .price: "price precio valor",
        .term(.time): "horario",
        .term(.number): "º",
        .term(.filler): "scheduled sched programada programado local lt in and y",
        // `Salida real` is the actual departure, although `real` is also a currency.
        .term(.unknown): "real",
    ]

    private static let byStem = Dictionary(
        uniqueKeysWithValues: stems.flatMap { subject, words in
            words.split(separator: " ").map { (String($0), subject) }
        })

    /// The subjects that a heading must have, and those that it may have. The first matching pattern applies.
    private static let patterns: [(column: TimetableColumn, required: Set<Subject>, optional: Set<Subject>)] = [
        (.flightID, [.term(.flight)], [.term(.number)]),
        (.origin, [.origin], [.airport]),
        (.origin, [.departure, .airport], []),
        (.destination, [.term(.destination)], [.airport]),
        (.destination, [.arrival, .airport], []),
        (.date, [.term(.date)], [.departure, .term(.flight)]),
        (.arrivalDate, [.term(.date), .arrival], []),
        (.departsAt, [.departure], [.term(.date), .term(.time), .term(.flight)]),
        (.departsAt, [.term(.time)], [.term(.date)]),
        (.arrivesAt, [.arrival], [.term(.date), .term(.time), .term(.flight)]),
        (.seats, [.seats], [.term(.number), .term(.quantity), .term(.total)]),
        (.amount(.baseFare), [.term(.fare)], [.price]),
        (.amount(.tax), [.term(.tax)], [.price]),
        (.amount(.petTax), [.term(.tax), .term(.pet)], [.price]),
        (.saleEndsAt, [.term(.sale), .end], [.term(.date), .term(.time)]),
        (.status, [.term(.status)], [.term(.flight)]),
        (.status, [.term(.state)], [.term(.flight)]),
    ]

    init?(heading: String) {
        let subjects = Self.subjects(of: heading)
        let match = Self.patterns.first {
            subjects.isSuperset(of: $0.required) && subjects.isSubset(of: $0.required.union($0.optional))
        }
        guard let column = Self(exportedName: heading) ?? match?.column else { return nil }
        self = column
    }

    /// Whether a heading names a price, which may include the tax.
    static func isPrice(_ heading: String) -> Bool { subjects(of: heading).subtracting([.term(.total)]) == [.price] }

    /// Whether a folded word is part of the vocabulary of headings.
    static func knows(_ word: String) -> Bool { !subjects(of: word).contains(.term(.unknown)) }

    private static func subjects(of heading: String) -> Set<Subject> {
        // As a whole heading, `Sale` is Spanish for "departs".
        if heading.folded == "sale" { return [.departure] }
        let hasZone = ColumnUnit(heading).zone != nil
        let unit = Currency.unit(in: heading)?.folded
        let subjects = heading.words.filter { $0 != unit }.flatMap { word -> [Subject] in
            if let subject = byStem[word.hasSuffix("s") ? String(word.dropLast()) : word] { return [subject] }
            let isZoneOffset = hasZone && Int(word) != nil
            if ColumnUnit.isUnit(word) || isZoneOffset { return [] }
            return Term.terms(of: word).map(Subject.term)
        }
        return Set(subjects).subtracting([.term(.filler)])
    }
}
