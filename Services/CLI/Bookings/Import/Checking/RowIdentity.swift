import CarameloContract

/// The values from which the id of a row without a `request_id` is derived.
///
/// The id is `import-` (or `history-` with `--history`) plus an ``ImportHash`` of the row in normal form: the name and
/// the destination as ``Swift/String/normalForm``, the e-mail address in lower case, and dates, times and amounts as
/// values. A flight id counts exactly, because booking-intake accepts no other spelling of it.
struct RowIdentity: Sendable {
    /// The number of the id format. Releases up to 1.3 hashed no number.
    private static let version = 2

    /// The row's request, with the registered spelling of its destination if there is one.
    let request: BookingRequest
    let typedDestination: String
    let birthDate: Day?
    let sale: PastSale?
    /// The value of `--batch`.
    let batch: String
    /// The number of earlier rows in the file that have the same normal form.
    var rank = 0
    /// The number of those rows that also have the same spelling. Releases up to 1.3 counted only these.
    var formerRank = 0

    func id(_ hash: ImportHash) -> String { (sale == nil ? "import-" : "history-") + hash.digits }

    /// - Parameter namesake: the destination's exact name if other registered destinations have the same normal form,
    ///   which keeps their bookings apart; otherwise nil.
    func hash(namesake: String?) -> ImportHash {
        var hash = hash(
            batch: Text.nfc(batch), name: request.passengerName.normalForm, destination: request.destination.normalForm,
            rank: rank)
        hash.add(Self.version)
        hash.add(namesake)
        return hash
    }

    /// The hash in releases up to 1.3, which depended on the spelling. They hashed the destination as it was registered
    /// (up to 1.2) or typed (1.3).
    func formerHash(name: String? = nil, destination: String, rank: Int? = nil) -> ImportHash {
        hash(batch: batch, name: name ?? request.passengerName, destination: destination, rank: rank ?? formerRank)
    }

    /// The former hashes of the row as it was probably typed before a correction: without accents, or in another
    /// letter case.
    func guessedFormerHashes() -> [ImportHash] {
        let ranks = [rank, 0].distinct
        let destinations = (typedDestination.commonSpellings + request.destination.commonSpellings).distinct
        return request.passengerName.commonSpellings.flatMap { name in
            destinations.flatMap { destination in
                ranks.map { formerHash(name: name, destination: destination, rank: $0) }
            }
        }
    }

    private func hash(batch: String, name: String, destination: String, rank: Int) -> ImportHash {
        var request = request
        request.passengerName = name
        request.destination = destination
        var hash = request.importHash(batch: batch, birthDate: birthDate)
        sale?.add(to: &hash)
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
