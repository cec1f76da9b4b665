import CarameloContract

/// Evidence that an unassigned column could change what is booked, so that the user must map or ignore the column.
struct Evidence {
    /// The explanation, worded to follow the name of the column.
    let reason: String
    /// The roles that the column may have.
    let roles: [ColumnRole]

    init(_ reason: String, _ roles: ColumnRole...) {
        self.reason = reason
        self.roles = roles
    }
}

extension Layout {
    /// Returns the evidence that an unassigned column affects the import; nil if there is none.
    ///
    /// A suspicious heading counts only if the values could have an effect. For example, a column `Cancelled` that
    /// contains only `no` is harmless.
    /// - Parameter flights: values that are known to be flights.
    func evidence(about column: Column, flights: Set<String>) -> Evidence? {
        guard column.isUnassigned, column.profile.filled > 0 else { return nil }
        let all = [
            statusEvidence(column), quantityEvidence(column), nameEvidence(column), fieldEvidence(column),
            valueEvidence(column, flights), spellingEvidence(column),
        ]
        return all.compactMap(\.self).first { $0.roles.allSatisfy(rules.supports) }
    }

    private func statusEvidence(_ column: Column) -> Evidence? {
        let heading = column.heading
        let values = column.profile.values
        let reason = "may say whether to import a row"
        if values.allSatisfy({ StatusWord($0) == .yes && $0.flag == nil }) { return nil }
        if heading.has(.undone), column.profile.hasAffirmativeValue { return Evidence(reason, .cancelled, .status) }
        if heading.has(.status, .state), !heading.isAboutOthers { return Evidence(reason, .status) }
        // Match `Paid: no`, but not `Payment: Visa` or `Paid at`.
        let isDenied = values.contains {
            $0.flag == false || StatusWord.hasWarningWord($0) || StatusWord.isExclusion($0)
        }
        if heading.has(.done, .payment, .sale), isDenied,
            column.profile.mostly({ $0.flag != nil || StatusWord($0) != .unknown })
        {
            return Evidence(reason, .status)
        }
        // Names and addresses can resemble a status: `El Retiro` is a town.
        if heading.has(.address, .name, .surname) { return nil }
        return values.first(where: StatusWord.isExclusion).map { Evidence("has \($0.shown), so it \(reason)", .status) }
    }

    private func quantityEvidence(_ column: Column) -> Evidence? {
        let heading = column.heading
        let counts = column.profile.values.compactMap { $0.count(of: .passengers) }
        // `Ticket no.` is not a count, because it numbers the rows. `Children: 1` means a second passenger.
        let isPartySize = heading.has(.passenger, .group) && heading.has(.total, .size)
        let isNumberOfPlural = heading.has(.number) && heading.hasPlural && !heading.isAboutOthers
        let isCount = heading.has(.quantity, .many) || isPartySize || isNumberOfPlural
        let isAboutCompanions = heading.has(.companion) && !heading.has(.age)
        let hasSeveralPassengers = isCount && counts.contains { $0 > 1 }
        let hasCompanions = isAboutCompanions && counts.contains { $0 > 0 }
        guard hasSeveralPassengers || hasCompanions else { return nil }
        return Evidence("may count passengers", .quantity)
    }

    private func nameEvidence(_ column: Column) -> Evidence? {
        let heading = column.heading
        let role = ColumnRole.field(.passengerName)
        let assigned = columns(of: .passengerName)
        guard column.profile.fits(role), !isContained(column, in: assigned), !heading.isAboutOthers else { return nil }
        let isLastName = heading.has(.last) && heading.has(.name)
        let isSurname = heading.has(.surname) || isLastName
        if isSurname, !heading.has(.customer) { return Evidence("may be a part of the name", role) }
        // If the heading has any other noun, the column names something other than a passenger.
        let parts: Set<Term> = [.first, .second, .last, .full, .and, .name, .surname]
        let isOfPassenger = heading.isAbout([.name, .passenger, .companion, .many], besides: parts)
        guard isOfPassenger else { return nil }
        let isFullOrFirstName = (heading.exactRole?.rank ?? 2) < 2
        if isMapped(.passengerName), isFullOrFirstName { return nil }
        // Single words under a heading such as `Pasajero` are more likely passenger types, such as `ADT`.
        if !heading.has(.name), !assigned.isEmpty, !column.profile.mostly({ $0.words.count > 1 }) { return nil }
        return Evidence("may name a passenger", role)
    }

    private func fieldEvidence(_ column: Column) -> Evidence? {
        let heading = column.heading
        let profile = column.profile
        if heading.has(.currency), !profile.values.allSatisfy(ColumnUnit.isOwnCurrency), profile.fits(.currency) {
            return Evidence("may be the currency", .currency)
        }
        if rules.purpose == .history, rules.zone == nil, heading.has(.zone) || heading.start == "timezone" {
            return Evidence("may be the zone of the times, which --time-zone sets")
        }
        for field in rules.fields where !isMapped(field) && sharesStem(column, with: field) {
            let reason = field == .writtenAt ? "can't be kept: a comment counts on the day on which it is sent" : nil
            return Evidence(reason ?? "may be \(field.name)", .field(field))
        }
        return nil
    }

    /// Whether a column's heading has a term of the field, and its values could change that field.
    private func sharesStem(_ column: Column, with field: ImportField) -> Bool {
        let heading = column.heading
        let fits = column.profile.fits(.field(field))
        // Another person's address or age matters only if the field has no column yet.
        let isAboutOthers = has(field) && (heading.isAboutOthers || heading.has(.customer, .pet))
        let isAmount = fits && column.profile.hasAffirmativeValue && !heading.has(.number, .other, .many, .quantity)
        let isFirstOrFitting = !has(field) || fits
        switch field {
        case .passengerAge: return heading.has(.age, .birth) && fits && !isAboutOthers
        case .email:
            return heading.has(.email) && fits && !isAboutOthers && !isContained(column, in: columns(of: .email))
        case .destination:
            return heading.has(.destination) && fits && !isAboutOthers && !isContained(column, in: columns(of: field))
        case .hasPet: return heading.has(.pet) && column.profile.hasAffirmativeValue && isFirstOrFitting
        case .hasPromotion:
            return heading.has(.promotion) && column.profile.hasAffirmativeValue && isFirstOrFitting
        case .flightID:
            guard heading.has(.flight) else { return false }
            return has(field) ? fits && !heading.has(.time, .date) : true
        case .requestID: return heading.isAbout([.request], besides: [.number]) && heading.has(.number)
        case .expiresAt: return heading.isAbout([.expiry], besides: [.date, .time, .sale, .request]) && fits
        case .groupID: return heading.has(.group) && !has(field)
        case .tax: return heading.has(.tax) && isAmount
        case .discount: return heading.has(.discount) && isAmount
        case .totalPrice: return heading.has(.total) && !heading.has(.tax, .discount, .fare) && isAmount
        case .baseFare: return heading.has(.fare) && isAmount && !has(.totalPrice)
        case .text: return heading.has(.text) && fits
        case .rating: return heading.has(.rating) && fits
        case .writtenAt: return heading.isAbout([.date, .time], besides: [.text, .and, .rating]) && fits
        case .confirmedAt:
            if heading.exactRole?.field == field { return true }
            return fits && mayBeSaleDate(heading)
        case .passengerName, .petTax, .phone, .language: return false
        }
    }

    /// Whether a second date column could be the date of the sale. That is possible if the assigned column has a
    /// generic heading such as `Date`, which may mean the date of travel.
    private func mayBeSaleDate(_ heading: Heading) -> Bool {
        guard let used = columns(of: .confirmedAt).first?.heading, !used.has(.sale, .done), !used.start.contains("crea")
        else { return false }
        let isJourney = ["travel", "viaje", "depart", "salida", "return", "regreso"].contains {
            heading.start.contains($0)
        }
        if heading.has(.sale, .payment, .done) { return true }
        return !isJourney && !heading.has(.flight, .birth, .expiry, .undone)
    }

    private func valueEvidence(_ column: Column, _ flights: Set<String>) -> Evidence? {
        let values = column.profile.values
        let isCurrency = { (value: String) in
            value.words.count <= 3 && value.words.allSatisfy { ColumnUnit.isUnit($0) || Int($0) != nil }
                && ColumnUnit.foreignCurrency(in: value) != nil
        }
        if rules.supports(.currency), let value = values.first(where: isCurrency) {
            return Evidence("has \(value.shown), so it may be the currency", .currency)
        }
        if !has(.flightID), let value = values.first(where: { flights.contains($0) || $0.looksLikeFlight }) {
            let kind = flights.contains(value) ? "is" : "looks like"
            return Evidence("has \(value.shown), which \(kind) a flight", .field(.flightID))
        }
        return nil
    }

    private func spellingEvidence(_ column: Column) -> Evidence? {
        let word = column.heading.start
        let roles =
            rules.fields.filter { !has($0) && !$0.isContact }.map { ColumnRole.field($0) } + [.status, .quantity]
        let meant = roles.first { word != $0.name.folded && Text.isNearly(word, $0.name.folded) }
        return meant.map { Evidence("may be \($0.name), misspelled", $0) }
    }

    /// Sample values of unassigned columns that could be flight ids, to be looked up in the services.
    var possibleFlights: Set<String> {
        guard rules.fields.contains(.flightID), !has(.flightID) else { return [] }
        let values = columns.filter(\.isUnassigned).flatMap { column in
            column.profile.values.lazy.filter { value in
                value.count <= 40 && value.contains(where: \.isNumber) && value.contains(where: \.isLetter)
                    && !value.contains("@") && value.count { $0 == " " } <= 1
            }.prefix(5)
        }
        return Set(values.prefix(100))
    }
}
