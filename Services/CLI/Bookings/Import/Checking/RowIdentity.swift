import CarameloContract

/// The values from which a row's generated id is derived. The id makes it safe to send the row again.
///
/// The id is `import-` (or `history-` with `--history`) plus an ``ImportHash`` of the row in normal form: the name and
/// the destination as `normalForm`, the e-mail address in lower case, and dates, times and amounts as values. A flight
/// id counts exactly, because booking-intake accepts no other spelling of it. The phone number and the language are left
/// out.
struct RowIdentity: Sendable {
    /// The number of the id format. Releases up to 1.3 hashed no number.
    private static let version = 2

    /// The row's values, with the registered spelling of its destination if there is one.
    var ticket: Ticket
    let typedDestination: String
    /// The destination's exact name if other registered destinations have the same normal form, which keeps their
    /// bookings apart.
    var namesake: String?
    /// The date of birth is hashed instead of the age, which would change the id on the next birthday.
    let birthDate: Day?
    let expiresAt: Timestamp?
    /// The value of `--batch`.
    let batch: String
    /// The number of earlier rows in the file that are for the same passenger and journey.
    var rank = 0

    var id: String { id(hash) }

    var hash: ImportHash {
        var hash = hash(
            batch: Text.nfc(batch), name: ticket.name?.normalForm, destination: ticket.destination?.normalForm)
        hash.add(Self.version)
        hash.add(namesake)
        return hash
    }

    /// The ids under which an import may have stored the row, also before a namesake was registered.
    var possibleIDs: [String] {
        var plain = self
        plain.namesake = nil
        return [id] + (namesake == nil ? [] : [plain.id]) + [formerID(destination: typedDestination)]
    }

    /// The id in releases up to 1.3, which depended on the spelling. They hashed the destination as it was registered
    /// (up to 1.2) or typed (1.3).
    func formerID(destination: String) -> String { id(hash(batch: batch, name: ticket.name, destination: destination)) }

    /// Whether an import with the same `--batch` has generated the id of a request. The id is derived again from the
    /// stored values, so the answer does not depend on later corrections of the row.
    func hasSameBatch(as stored: StoredRequest) -> Bool {
        var identity = self
        identity.ticket = stored.original ?? stored.ticket
        if ticket.sale == nil { identity.ticket.sale = nil }
        let destinations = (identity.ticket.destination ?? "").commonSpellings
        return [rank, 0].distinct.contains { rank in
            identity.rank = rank
            return (identity.possibleIDs + destinations.map(identity.formerID)).contains {
                ImportHash.isRetry(stored.requestID, of: $0)
            }
        }
    }

    private func id(_ hash: ImportHash) -> String { (ticket.sale == nil ? "import-" : "history-") + hash.digits }

    private func hash(batch: String, name: String?, destination: String?) -> ImportHash {
        var hash = ImportHash()
        hash.add(batch)
        hash.add(name)
        if let birthDate { hash.add(birthDate.description) } else { hash.add(ticket.age ?? 0) }
        hash.add(ticket.email?.lowercased())
        hash.add(destination)
        hash.add(ticket.pet == true ? 1 : 0)
        hash.add(ticket.promotion == true ? 1 : 0)
        hash.add(ticket.flight)
        hash.add(expiresAt.map { String($0.milliseconds) })
        if let sale = ticket.sale {
            let price = sale.price
            for number in [Int(sale.at.milliseconds), price.baseFare, price.discount, price.tax, price.petTax] {
                hash.add(number)
            }
        }
        hash.add(rank)
        return hash
    }
}

extension String {
    /// The text with and without accents, each also in upper and in lower case.
    fileprivate var commonSpellings: [String] {
        let plain = map { character in
            let base = Text.withoutCaseAndAccents(String(character))
            return character.isUppercase ? base.uppercased() : base
        }
        return [self, plain.joined()].flatMap { [$0, $0.uppercased(), $0.lowercased()] }.distinct
    }
}
