import CarameloContract
import CarameloLanguages
import Testing

@testable import CarameloAssistant

@Suite("The sentences about prices and statistics") struct StatisticsSentenceTests {
    private let sample: Sample

    init() throws { sample = try Sample() }

    private func quote(petTax: Int) -> String {
        """
        {"destination": "Cali", "base_fare": 20000000, "discount": 0, "tax": 800000, "pet_tax": \(petTax),
         "total_price": \(20_800_000 + petTax), "taxes": \(800_000 + petTax), "currency": "COP"}
        """
    }

    private var report: String {
        func part(_ first: String?, _ last: String?, bookings: Int, pesos: Int) -> Report {
            var report = Report()
            report.from = first.flatMap { Day($0) }
            report.to = last.flatMap { Day($0) }
            report.bookingsConfirmed = bookings
            report.totalCollected = pesos * 100
            return report
        }
        var report = part(nil, nil, bookings: 620, pesos: 9_300)
        report.destinations = [
            Report.Line(destination: "Cali", bookings: 400, collected: 300_000),
            Report.Line(destination: "Leticia", bookings: 220, collected: 630_000),
        ]
        report.periods = [
            part("2026-09-01", "2026-09-30", bookings: 500, pesos: 4_000),
            part("2026-10-01", "2026-10-31", bookings: 120, pesos: 5_300),
        ]
        return String(decoding: JSON.encode(report), as: UTF8.self)
    }

    @Test("charge a pet once")
    func party() throws {
        let answer = try sample.answer(
            "How much for 2 adults and a dog to Cali?", quote(petTax: 4_000_000), quote(petTax: 0))
        #expect(answer.text.hasSuffix("For 2 people and a pet it is 456,000 pesos."), "\(answer.text)")
    }

    @Test("begin with the part of the price that is asked for")
    func parts() throws {
        let fare = try sample.answer("What's the base fare for Cali?", quote(petTax: 0)).text
        let tax = try sample.answer("impuestos a Cali para tres personas", quote(petTax: 0)).text
        #expect(fare.hasPrefix("The base fare is 200,000 pesos") && tax.hasPrefix("Pagaría 24.000 pesos de impuestos"))
    }

    @Test(arguments: [
        ("ventas por mes", "septiembre de 2026: 4.000 pesos de ingresos; octubre de 2026: 5.300 pesos de ingresos."),
        ("ventas hasta septiembre", "Hasta el 30 de septiembre de 2026: 9.300 pesos de ingresos."),
        (
            "Which month had the most bookings?",
            "September 2026 had the most bookings (500 bookings, 4,000 pesos of revenue)."
        ),
        (
            "Which month had the most revenue?",
            "October 2026 had the highest sales (120 bookings, 5,300 pesos of revenue)."
        ),
        ("Which destination had the most revenue?", "Leticia (220 bookings, 6,300 pesos) had the highest sales."),
        ("most popular destination", "Cali (400 bookings, 3,000 pesos) had the most bookings."),
        ("average bookings per day in October", "In October 2026: 20 bookings a day on average."),
        ("average price per booking", "In all: 15 pesos a booking on average."),
    ])
    func statistics(question: String, ending: String) throws {
        let text = try sample.answer(question, report).text
        #expect(text.hasSuffix(ending), "\(text)")
    }

    @Test("take a period's taxes from its sales and refunds, and name the pet fees separately")
    func taxes() throws {
        var report = Report()
        report.taxCollected = 16_000_000
        func answer(_ question: String = "How much tax did we collect in October?") throws -> String {
            try sample.answer(question, String(decoding: JSON.encode(report), as: UTF8.self)).text
        }
        #expect(try answer("How much tax did we collect?") == "In all: 160,000 pesos of taxes and pet fees.")
        report.sold = .init(count: 3, amount: 90_000_000, tax: 30_000_000, petTax: 6_000_000)
        report.refunded = .init(count: 1, amount: 20_000_000, tax: 10_000_000, petTax: 1_000_000)
        #expect(try answer() == "In October 2026: 200,000 pesos of taxes (and 50,000 pesos of pet fees).")
        report.refunded = .init(count: 1, amount: 20_000_000)
        #expect(try answer() == "In October 2026: the taxes are not counted yet (`bookings sales` has them).")
    }

    @Test(
        "say which figures a later cancellation reduces",
        arguments: [
            ("How much tax did we collect in October?", nil),
            ("taxes and bookings in October", "Except for the taxes"),
            ("revenue, taxes and bookings in October", "Except for the revenue and the taxes"),
        ])
    func reductions(question: String, exception: String?) throws {
        let request = try #require(sample.interpret([question]).request)
        let notes = sample.wording(.english).reductionNotes(request)
        #expect(notes.first.map { String($0.prefix { $0 != "," }) } == exception)
    }
}
