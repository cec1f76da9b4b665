extension Fault {
    /// Leaves out all faults, then halves, quarters and at last single ones, as long as a finding stays.
    /// - Parameter isFound: runs with some faults, and tells whether the finding is there.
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

    /// The option that chooses these faults.
    static func option(_ faults: Set<Fault>) -> String {
        "--faults " + (faults.isEmpty ? "none" : names(faults).joined(separator: ","))
    }
}
