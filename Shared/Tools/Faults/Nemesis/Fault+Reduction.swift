extension Fault {
    /// Searches for a smaller set of faults that still reproduces a finding. It tries to omit all faults, then halves,
    /// quarters and finally single faults, and keeps each omission after which the finding still occurs.
    /// - Parameter isFound: performs a run with the given faults, and returns whether the finding occurred.
    static func reduce(_ faults: Set<Fault>, isFound: (Set<Fault>) async throws -> Bool) async rethrows -> Set<Fault> {
        var needed = faults
        var tried = Set([faults])
        var size = faults.count
        while size > 0 {
            let ordered = allCases.filter(needed.contains)
            for start in stride(from: 0, to: ordered.count, by: size) {
                let fewer = needed.subtracting(ordered[start...].prefix(size))
                if tried.insert(fewer).inserted, try await isFound(fewer) { needed = fewer }
            }
            size /= 2
        }
        return needed
    }

    static func names(_ faults: Set<Fault>) -> [String] { allCases.filter(faults.contains).map(\.rawValue) }

    /// The command-line option that selects these faults.
    static func option(_ faults: Set<Fault>) -> String {
        "--faults " + (faults.isEmpty ? "none" : names(faults).joined(separator: ","))
    }
}
