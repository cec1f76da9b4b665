import CarameloClient
import CarameloContract
import CarameloRuntime
import CarameloSupport

@testable import CarameloBookingIntake
@testable import CarameloPricing

/// The fare of a seat to San Andrés.
let usualFare = usualPrice - usualTax

extension SampleMessage {
    /// A `tariff.set`.
    /// - Parameter rules: the members of each rule besides its name.
    init(tariff rules: [String], _ fields: String = #""round_to": 100"#) {
        let objects = rules.enumerated().map { #"{"name": "rule \#($0)", \#($1)}"# }.joined(separator: ", ")
        self.init(RoutingKey.tariffSet, #"{"rules": [\#(objects)], \#(fields)}"#)
    }
}

extension Intake {
    /// Sets a tariff, and puts its prices on sale.
    func setTariff(_ rules: String...) async throws {
        let replies = try await handle(SampleMessage(tariff: rules)).replies + updateOffers()
        guard try replies.map({ try $0.decoded.ok }) == [true] else { throw TestFailure("the tariff was not accepted") }
    }

    /// Stores all outdated offers, as pricing computes them.
    /// - Parameter meanwhile: runs before pricing's first answer arrives.
    /// - Returns: the replies that have waited for the offers.
    @discardableResult
    func updateOffers(batches: Int = .max, meanwhile: (@Sendable () async throws -> Void)? = nil) async throws
        -> [Reply]
    {
        var replies: [Reply] = []
        for batch in 0..<batches {
            let updater = OfferUpdater(database: database) { task in
                if batch == 0 { try await meanwhile?() }
                return task.offers
            }
            guard try await updater.runOnce(sendingRepliesWith: { replies += $0 }) else { break }
        }
        return replies
    }

    /// The fare of a hold of so many seats, which is released again; nil if the hold is refused.
    func heldFare(on flight: String, seats: Int = 1) async throws -> Int? {
        let id = MessageID.random()
        let answer = try await hold(id, [flight: seats]).answer(as: Answer<HoldAnswer>.self)
        try await handle(SampleMessage("seats.release.tests", #"{"hold_id": "\#(id)"}"#))
        return try? answer.get().flights[0].baseFare
    }
}

extension Reply {
    var decoded: CommandReply { get throws { try JSON.decode(CommandReply.self, from: body) } }
}
