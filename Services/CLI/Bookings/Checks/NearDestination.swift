import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// Finds the registered destination that somebody has probably meant.
enum NearDestination {
    /// One that differs in case, accents or blanks; else by a typing error; else by added words.
    /// - Returns: nil if the name itself is registered.
    static func of(_ name: String, among registered: [String]) -> String? {
        let typed = name.folded
        guard !typed.isEmpty, !registered.contains(name) else { return nil }
        let tests: [(String) -> Bool] = [
            { $0 == typed },
            // `isNearly` forgives nothing below five letters, and Cali has four.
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
    /// See ``NearDestination``. Also nil if the destinations can't be looked up.
    func destination(near name: String) async -> String? {
        await destinations().flatMap { NearDestination.of(name, among: $0.map(\.destination)) }
    }
}

extension Broker {
    /// Names the registered destination that is nearest to an unknown one.
    func suggestDestination(for name: String, by client: BookingClient) async {
        guard !json, let near = await lookups(on: client).destination(near: name) else { return }
        Output.error.line("Did you mean \"\(near.printable)\"?")
    }
}
