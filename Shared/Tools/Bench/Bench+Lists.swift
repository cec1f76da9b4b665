import ArgumentParser

extension Bench {
    /// The value of `--rates`.
    struct Rates: Sendable {
        let perSecond: [Int]
    }

    /// The value of `--kinds`.
    struct Kinds: Sendable {
        static let names = LoadKind.allCases.map(\.rawValue).joined(separator: ", ")

        let list: [LoadKind]

        init(list text: String) throws {
            list = try text.split(separator: ",", omittingEmptySubsequences: false).map { part in
                guard let kind = LoadKind(rawValue: String(part)) else {
                    throw ValidationError("'\(part)' is not a kind; valid kinds: \(Self.names)")
                }
                return kind
            }
            guard Set(list).count == list.count else { throw ValidationError("a kind is named twice") }
        }
    }
}

extension Bench.Rates {
    init(list: String) throws {
        let parts = list == "none" ? [] : list.split(separator: ",", omittingEmptySubsequences: false)
        perSecond = try parts.map { part in
            guard let rate = Int(part), 1...100_000 ~= rate else {
                throw ValidationError(
                    "'\(part)' is not a rate; use whole numbers from 1 to 100000, such as 100,500, or none")
            }
            return rate
        }
    }
}
