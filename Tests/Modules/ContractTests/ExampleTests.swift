import CarameloContract
import CarameloSupport
import Foundation
import Testing

/// Compares the types that have no table of fields with the published examples.
@Suite struct ExampleTests {
    private static let folder = projectFile("Shared/AsyncAPI/examples")

    private static let types: [String: any (Codable & Sendable).Type] = [
        "booking.confirmed": BookingOutcome.self, "booking.cancelled": BookingOutcome.self,
        "customer.forget.answer": CommandReply.self, "customer.forgotten": CustomerForgotten.self,
        "erasure.completed": ErasureCompleted.self, "event.refused": RefusedEvent.self,
        "mail.reported": MailReports.self, "mail.requested": MailRequest.self,
        "query.find.answer": FoundBookings.self, "query.history.answer": BookingHistory.self,
        "query.health.answer": ServiceHealth.self,
        "query.report.answer": Report.self, "booking.rejected": BookingOutcome.self,
        "flight.cancel.answer": CommandReply.self, "query.flights.answer": FlightList.self,
        "booking.accepted": BookingAccepted.self, "query.tariff.answer": Tariff.self,
        "query.tariff_revision.answer": TariffRevision.self, "query.tariff_preview.answer": TariffPreview.self,
        "query.prices.answer": PriceList.self, "tariff.offers": PricingTask.self, "tariff.steps": PricingTask.self,
        "tariff.comparison": PricingTask.self, "query.publishers.answer": PublisherList.self,
        "query.holders.answer": HolderList.self, "query.loads.answer": LoadList.self,
    ]

    @Test("each published example survives decoding and encoding", arguments: types.keys)
    func roundTrip(message: String) throws {
        let type: any (Codable & Sendable).Type = try #require(Self.types[message])
        let examples = try FileManager.default.contentsOfDirectory(atPath: Self.folder.path)
            .filter { $0.hasPrefix(message + ".") && !$0.hasSuffix(".not-found.json") }
        #expect(examples.count >= 2)
        for example in examples {
            let body = Array(try Data(contentsOf: Self.folder.appending(path: example)))
            #expect(try sorted(rewritten(body, as: type)) == sorted(body), "\(example)")
        }
    }

    @Test("a step of a later release keeps its name")
    func laterStep() throws {
        let body = Array(#"{"steps": [{"at": "2026-11-21T10:00:00.000Z", "step": "boarded", "gate": 7}]}"#.utf8)
        let step = try #require(try JSON.decode(BookingHistory.self, from: body).steps.first)
        #expect(step.step == "boarded")
    }

    private func rewritten<Message: Codable>(_ body: [UInt8], as type: Message.Type) throws -> [UInt8] {
        JSON.encode(try JSON.decode(type, from: body))
    }

    /// The same JSON, with sorted names and without white space.
    private func sorted(_ body: [UInt8]) throws -> String {
        let object = try JSONSerialization.jsonObject(with: Data(body))
        return String(decoding: try JSONSerialization.data(withJSONObject: object, options: .sortedKeys), as: UTF8.self)
    }
}
