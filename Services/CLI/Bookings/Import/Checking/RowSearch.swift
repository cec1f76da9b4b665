import CarameloClient
import CarameloContract

/// Queries the ids under which an earlier import may have stored a row.
struct RowSearch: Sendable {
    /// A stored request, with its retries, that may belong to a row.
    struct Match {
        let hash: ImportHash
        let chain: RequestChain
        /// Whether the id is one of ``RowIdentity/guessedFormerHashes()``.
        let isGuess: Bool
    }

    let client: BookingClient
    let lookup: ImportLookup
    let timeout: Duration
    /// Whether `--rejected` will request the rejected rows again, which need the registered spelling.
    let retriesRejected: Bool

    /// Gives a row whose id comes from the file the stored id and destination, so that booking-intake recognises the
    /// request as a duplicate.
    func withStoredID(_ row: ImportRow) async throws(ClientError) -> ImportRow {
        var row = row
        for id in row.possibleIDs {
            guard let stored = try await client.storedRequest(id, timeout: timeout) else { continue }
            row.request.requestID = id
            if case .decided(let outcome) = stored, outcome.status != .rejected || !retriesRejected {
                row.request.destination.adopt(spelling: outcome.destination)
            }
            break
        }
        return row
    }

    /// Returns the matches of a row with a generated id, in order of preference.
    func matches(of row: ImportRow, guessing: Bool) async throws(ClientError) -> [Match] {
        guard let identity = row.identity else { return [] }
        let destinations = lookup.meanings(of: row.request.destination)
        let namesakes = destinations.filter(lookup.hasNamesake)
        var known = (namesakes + [nil]).map { identity.hash(namesake: $0) }
        known += ([identity.typedDestination] + destinations).map { identity.formerHash(destination: $0) }
        // A match may belong to an equal row of the file, or to a namesake of the destination.
        let needsAllMatches = identity.rank > 0 || !namesakes.isEmpty
        var matches: [Match] = []
        for hash in (known + (guessing ? identity.guessedFormerHashes() : [])).distinct {
            let chain = try await RequestChain(from: identity.id(hash), client, timeout: timeout)
            if chain.isUnknown { continue }
            matches.append(Match(hash: hash, chain: chain, isGuess: !known.contains(hash)))
            if !chain.isRejected, !needsAllMatches || identity.id(hash) == row.request.requestID { break }
        }
        return matches
    }
}

extension String {
    /// Replaces the text with another spelling of the same text.
    mutating func adopt(spelling: String?) {
        if let spelling, spelling.normalForm == normalForm { self = spelling }
    }
}
