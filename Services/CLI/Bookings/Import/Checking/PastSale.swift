import CarameloContract
import CarameloLanguages
import CarameloTime
import CarameloWorkbook

extension Ticket.Sale {
    /// Writes the time and the amounts into the fields of a row, for the report file.
    func write(to values: inout ImportValues) {
        values[.confirmedAt] = .text(at.description)
        let amounts: [(ImportField, Int)] = [
            (.totalPrice, price.total), (.baseFare, price.baseFare), (.discount, price.discount), (.tax, price.tax),
            (.petTax, price.petTax),
        ]
        for (field, amount) in amounts { values[field] = .text(Spreadsheet.Cell.decimal(amount)) }
    }
}

extension ImportRow {
    /// The command `booking.record` for a row with a ``pastSale``.
    var record: BookingRecord? {
        pastSale.map { BookingRecord(request: request, confirmedAt: $0.at, price: $0.price) }
    }
}

/// Parses and validates the confirmation time and the amounts of a row of `--history`.
struct PastSaleReader {
    /// Nil if the row has a ``problem``.
    private(set) var sale: Ticket.Sale?
    /// The day of the sale, for which the passenger's age is calculated; nil if it is unknown.
    private(set) var day: Day?
    private var problems: [String] = []

    var problem: String? { problems.isEmpty ? nil : problems.joined(separator: "; ") }

    /// - Parameter values: the row's values. If `has_pet` is missing, a pet tax sets it. If `has_promotion` is missing,
    ///   a discount sets it.
    static func read(_ values: inout ImportValues, order: ImportDate.Order?) -> PastSaleReader {
        var reader = PastSaleReader()
        let time = reader.time(values, order: order)
        let price = reader.price(values)
        if let price {
            if values[.hasPet] == nil, price.petTax > 0 { values[.hasPet] = .flag(true) }
            if values[.hasPromotion] == nil, price.discount > 0 { values[.hasPromotion] = .flag(true) }
        }
        if let time, let price { reader.sale = Ticket.Sale(at: time, price: price, isRecord: true) }
        return reader
    }

    private mutating func time(_ values: ImportValues, order: ImportDate.Order?) -> Timestamp? {
        let text = values.text(.confirmedAt).cleaned
        func refuse(_ problem: String) -> Timestamp? {
            problems.append("confirmed_at \(problem)")
            return nil
        }
        guard !text.isEmpty, !text.isPlaceholder else { return refuse("is missing") }
        if let problem = ImportDate.problem(ofSerial: text) { return refuse(problem) }
        if LocalClock.lacksZone(forImported: text) {
            return refuse("is a local time, but \(Airport().unknownZone), or add --time-zone")
        }
        switch ImportTime(text, order: order) {
        case .time(var time):
            if let zone = LocalClock.ofImports, !ImportTime.hasZone(text) {
                let times = zone.times(showing: time.advanced(bySeconds: Day.colombianOffset))
                guard times.count == 1 else {
                    return refuse("is \(text.shown), when the clocks of \(zone.name) change: add its offset")
                }
                time = times[0]
            }
            day = Day(inImport: time)
            return time > .now ? refuse("must not be in the future, as \(text.shown) is") : time
        case .date(.ambiguous(let day, let other)):
            return refuse(
                "may be \(day) or \(other): \(text.shown); add --dates dmy or --dates mdy")
        case .date(.twoDigitYear): return refuse("is a date whose year needs four digits: \(text.shown)")
        case .date(.day), nil: return refuse("must be a date, with or without a time, not \(text.shown)")
        }
    }

    /// Missing parts are 0. A missing fare is computed from the total, and a missing total from the fare.
    private mutating func price(_ values: ImportValues) -> Price? {
        let count = problems.count
        let total = amount(.totalPrice, values)
        let fare = amount(.baseFare, values)
        let discount = amount(.discount, values) ?? 0
        let tax = amount(.tax, values) ?? 0
        let petTax = amount(.petTax, values) ?? 0
        guard problems.count == count else { return nil }
        guard let baseFare = fare ?? total.map({ $0 + discount - tax - petTax }) else {
            problems.append("total_price is missing")
            return nil
        }
        let price = Price(baseFare: baseFare, discount: discount, tax: tax, petTax: petTax)
        if let total, total != price.total {
            problems.append(
                "total_price is \(Installation.amount(total)), but its parts add up to \(Installation.amount(price.total))"
            )
        } else if baseFare < discount {
            problems.append("total_price is less than the taxes")
        }
        guard problems.count == count else { return nil }
        return price
    }

    /// Returns the field's amount in hundredths; nil if the field is empty or invalid.
    private mutating func amount(_ field: ImportField, _ values: ImportValues) -> Int? {
        let text = values.text(field).cleaned
        if text.isEmpty || text.isPlaceholder { return nil }
        // Some programs write discounts as negative numbers.
        let isNegative = field == .discount && text.first == "-"
        let currency = Installation.currency
        do throws(Currency.AmountProblem) {
            let amount = try currency.amount(isNegative ? String(text.dropFirst()) : text, from: .record)
            guard Contract.amounts.contains(amount) else { throw .malformed }
            return amount
        } catch {
            problems.append(
                text.isSpreadsheetError
                    ? "\(field.name) is the spreadsheet error \(text): correct the spreadsheet"
                    : "\(field.name) \(text.shown) \(currency.describe(error))")
            return nil
        }
    }
}
