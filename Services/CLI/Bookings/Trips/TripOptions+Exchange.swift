import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// Sends an exchange, and prints its result.
extension TripOptions {
    func send(_ exchange: TripExchange, replacing old: [BookingSummary], result: String) async throws {
        try await broker.connected { client throws(ClientError) in
            let reply = try await TripOptions.mayTimeOut { () throws(ClientError) in
                try await client.exchange(exchange, of: broker.publisher, timeout: broker.options.commandTimeout)
            }
            switch reply {
            case .answered(let answer) where broker.json: Output.standard.line(JSON.encode(answer))
            case .failed(let refusal) where broker.json: Output.standard.line(JSON.encode(refusal))
            case .answered, .failed: break
            }
            switch reply {
            case .answered(let answer) where answer.bookings.allSatisfy({ $0.status != .rejected }):
                conclude(result, brokenTrips: answer.brokenTrips)
                if !broker.json { Self.table(of: answer, replacing: old).write(to: .standard, indent: 2) }
                return .success
            case .answered(let answer) where !broker.json: Self.explain(answer)
            case .failed(let refusal) where !broker.json: explain(refusal)
            case .answered, .failed: break
            }
            return ExitCode(1)
        }
    }

    private static func table(of answer: ExchangeAnswer, replacing old: [BookingSummary]) -> Table {
        var table = Table([.number("NUMBER"), .text("PASSENGER"), .number("REPLACES"), .number("PRICE")])
        for (line, booking) in zip(answer.bookings, old) {
            let cells = [
                line.bookingNumber.map(String.init), booking.name, "\(booking.number)",
                line.totalPrice.map(Installation.amount),
            ]
            table.add(cells.map { .init($0 ?? "") })
        }
        return table
    }

    private func explain(_ refusal: CommandReply) {
        if refusal.code == .notConfirmed {
            Output.error.line(
                Output.error.styled("✘ ", .red) + "A booking has been cancelled or exchanged in the meantime, "
                    + "perhaps by an earlier attempt. Check with `bookings trip show`.")
        } else {
            broker.explain(refusal)
        }
        Output.error.line(TripOptions.unchanged)
    }

    private static func explain(_ rejection: ExchangeAnswer) {
        let causes = rejection.bookings.filter { $0.reason != .group }.compactMap(\.reason).distinct
        let reason = causes.map(\.sentence).joined(separator: "; ")
        Output.error.line(Output.error.styled("✘ ", .red) + "The exchange was rejected: \(reason).")
        for problem in rejection.bookings.flatMap({ $0.problems ?? [] }).distinct {
            let advice = problem.isMissingFlight ? ": choose a flight with --to" : ""
            Output.error.line("  \(problem.field) \(problem.problem)\(advice)".printable)
        }
        let isInDoubt = rejection.bookings.contains { $0.reason == .flightCancelled }
        let doubt = "If that happened during the exchange, the old bookings are cancelled: check `bookings trip show`."
        Output.error.line(isInDoubt ? doubt : TripOptions.unchanged)
    }
}
