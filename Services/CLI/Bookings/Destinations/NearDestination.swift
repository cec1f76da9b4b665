import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// Finds the registered destination that a misspelled name probably means.
enum NearDestination {
    /// Returns the closest destination. It prefers a difference in case, accents or spaces, then a typing error, and
    /// then added words.
    /// - Returns: nil if the name itself is registered, or if no destination is similar.
    static func of(_ name: String, among registered: [String]) -> String? {
        let typed = name.folded
        guard !typed.isEmpty, !registered.contains(name) else { return nil }
        let tests: [(String) -> Bool] = [
            { $0 == typed },
            // The padding lets `isNearly`, which tolerates typos only from five letters on, match a name such as Cali.
            { Text.isNearly($0 + "_", typed + "_") },
            { min($0.count, typed.count) >= 5 && ($0.hasPrefix(typed) || typed.hasPrefix($0)) },
        ]
        for test in tests {
            if let near = registered.first(where: { test($0.folded) }) { return near }
        }
        return nil
    }
}

extension QueryClient {
    /// Returns the registered destination that is closest to `name`; nil if there is none, or if the query fails.
    func destination(near name: String) async -> String? {
        await destinations().flatMap { NearDestination.of(name, among: $0.map(\.destination)) }
    }
}

extension Broker {
    /// Prints a suggestion if a registered destination resembles the unknown name.
    func suggestDestination(for name: String, by client: BookingClient) async {
        guard !json, let near = await queries(on: client).destination(near: name) else { return }
        Output.error.line("Did you mean \"\(near.printable)\"?")
    }
}
