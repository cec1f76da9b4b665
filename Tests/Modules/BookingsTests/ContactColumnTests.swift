import CarameloContract
import Testing

@testable import CarameloBookings

@Suite struct ContactColumnTests {
    @Test func valuesAreSentUnderTheSameID() async throws {
        let list = try await SampleList(SampleList.text(with: "Teléfono;Idioma", ["+57 300 123 4567;Inglés"]))
        #expect(list.requests.map(\.phone) == ["+57 300 123 4567"] && list.requests.map(\.language) == ["en"])
        #expect(try await SampleList("\(SampleList.header)\n\(SampleList.ana)\n").ids == list.ids)
        let again = try await SampleList(list.reported().report)
        #expect(again.ids == list.ids && again.requests.map(\.contentHash) == list.requests.map(\.contentHash))
        #expect(again.requests.map { [$0.phone, $0.language] } == [["+57 300 123 4567", "en"]])
    }

    @Test(arguments: [
        ("phone", "#N/A"), ("phone", "5.73E+11"), ("phone", "30? 555"), ("phone", String(repeating: "3", count: 33)),
        ("language", "fr"),
    ])
    func anInvalidValueIsReported(heading: String, value: String) async throws {
        let row = try #require(try await SampleList(SampleList.text(with: heading, [value])).rows.first)
        #expect(row.ignored == ["\(heading) '\(value)'"])
        #expect(row.request.phone == nil && row.request.language == nil)
    }

    @Test func extraContactColumnsAreIgnored() async throws {
        let text = SampleList.text(with: "Celular;Teléfono;languages", ["300;601;es"]) + ";;;;310 555 0000;;\n"
        let list = try await SampleList(text)
        #expect(list.requests.map(\.phone) == ["300"] && list.problems.isEmpty)
        #expect(list.notes.contains("ignored: 'Teléfono', 'languages'"))
    }
}
