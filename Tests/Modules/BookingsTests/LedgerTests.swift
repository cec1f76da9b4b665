import ArgumentParser
import CarameloContract
import CarameloLanguages
import CarameloLedger
import CarameloTime
import CarameloWorkbook
import Foundation
import Testing

@testable import CarameloBookings

@Suite struct LedgerTests {
    private let clock = LocalClock(name: "Bogotá") { _ in -5 * 3600 }

    private func entry(
        _ kind: LedgerEntry.Kind, fare: Int = 100_00, flight: String? = nil, publisher: String? = nil
    ) throws -> LedgerEntry {
        var entry = LedgerEntry(
            at: try #require(Timestamp("2026-12-01T02:30:05Z")), kind: kind, bookingNumber: 7, requestID: "r-7",
            destination: "Cali", price: Price(baseFare: fare, discount: 10_00, tax: 5_50, petTax: 20_00))
        entry.publisher = publisher
        entry.flightID = flight
        entry.origin = flight.map { _ in "Pasto" }
        entry.departsAt = flight.flatMap { Timestamp($0 == "early" ? "2027-01-01T12:00:00Z" : "2027-02-01T12:00:00Z") }
        return entry
    }

    private func lines(_ bytes: [UInt8]) -> [String] {
        String(decoding: bytes, as: UTF8.self).split(separator: "\r\n").map(String.init)
    }

    @Test func escapesFormulasButNotNegativeAmounts() throws {
        let columns = LedgerColumns(language: .spanish, clock: clock)
        let sheet = Spreadsheet(
            title: "", headings: columns.headings(currency: "COP"),
            rows: [columns.row(try entry(.refund, flight: "=1+1", publisher: "-shop"))])
        let lines = lines(sheet.file(.csv(hasDecimalCommas: true, hasByteOrderMark: false)))
        #expect(
            lines[0].hasPrefix("Fecha;Hora;")
                && lines[0].hasSuffix(";Total (COP);Motivo;Reemplaza a;Reemplazada por;Por"))
        #expect(
            lines[1] == "2026-11-30;21:30:05;UTC−5;reembolso;7;r-7;;'-shop;'=1+1;Pasto;Cali;2027-02-01;07:00;"
                + "-100,00;-10,00;-5,50;-20,00;-115,50;cancelación;;;")
    }

    @Test func sumsEachGroupingOverSeveralPages() throws {
        func sums(by grouping: LedgerSummary.Grouping) throws -> [String] {
            var summary = LedgerSummary(by: grouping)
            let pages = try [
                [entry(.sale, fare: 300_00, flight: "late", publisher: "shop"), entry(.sale, flight: "early")], [],
                [entry(.refund, flight: "early"), entry(.refund, publisher: "shop")],
            ]
            for sales in pages { try summary.add(SalesList(sales: sales, currency: "COP", next: nil)) }
            return Array(lines(summary.sheet(clock: clock).csv).dropFirst())
        }
        #expect(
            try sums(by: .route) == [
                "Pasto,Cali,2,1,300.00,10.00,5.50,20.00,315.50,0,0.00,115.50",
                "(none),Cali,0,1,-100.00,-10.00,-5.50,-20.00,-115.50,0,0.00,115.50",
                "Total,,2,2,200.00,0.00,0.00,0.00,200.00,0,0.00,231.00",
            ])
        #expect(try sums(by: .flight).map { String($0.prefix { $0 != "," }) } == ["early", "late", "(none)", "Total"])
        #expect(
            try sums(by: .publisher).prefix(2) == [
                "shop,1,1,200.00,0.00,0.00,0.00,200.00,0,0.00,115.50",
                "(none),1,1,0.00,0.00,0.00,0.00,0.00,0,0.00,115.50",
            ])
    }

    @Test func refusesASumThatOverflows() throws {
        let sales = Array(repeating: try entry(.sale, fare: Contract.amounts.upperBound), count: 10_000)
        var summary = LedgerSummary(by: .route)
        #expect(throws: ExitCode.failure) { try summary.add(SalesList(sales: sales, currency: "COP", next: nil)) }
        #expect(sales.map(\.totalPrice).checkedSum == nil && [Int.max, 1, -2].checkedSum == Int.max - 1)
    }
}
