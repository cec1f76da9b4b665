import CarameloContract
import CarameloLanguages
import CarameloWorkbook
import Testing

@testable import CarameloStats

@Suite struct RevenueTests {
    private let routes = [
        RouteRevenue(origin: "Pasto", destination: "Cali", sales: 3, refunds: 1, sold: 900, refunded: 300),
        RouteRevenue(origin: nil, destination: "Cali", sales: 0, refunds: 1, sold: 0, refunded: 200),
    ]

    @Test func hasATotalOnlyIfAllRoutesAreListed() {
        let noExchanges: [Spreadsheet.Cell] = [.number(0), .amount(0)]
        #expect(
            RevenueList(routes: routes, omitted: 0).sheet(in: .english).rows
                == [
                    [.text("Pasto → Cali"), .number(3), .amount(900), .number(1), .amount(300), .amount(600)],
                    [.text("Cali"), .number(0), .amount(0), .number(1), .amount(200), .amount(-200)],
                    [.text("Total"), .number(3), .amount(900), .number(2), .amount(500), .amount(400)],
                ].map { $0 + noExchanges })
        let partial = RevenueList(routes: routes, omitted: 12).sheet(in: .english)
        let text = String(decoding: partial.csv, as: UTF8.self)
        #expect(text.contains("Routes not shown: 12") && !text.contains("Total"))
    }

    @Test func aSlotIsFreeAgainAfterItsLastUse() {
        let slots = DownloadSlots(limit: 1)
        var slot = slots.take()
        withExtendedLifetime(slot) { #expect(slot != nil && slots.take() == nil) }
        slot = nil
        #expect(slots.take() != nil)
    }
}
