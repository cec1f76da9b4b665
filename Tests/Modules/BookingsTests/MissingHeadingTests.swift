import Testing

@testable import CarameloBookings

@Suite("Lists without headings") struct MissingHeadingTests {
    private static let ana = SampleList.ana
    private static let leo = "Leo Paz;7;leo@mail.example;Cali"
    private let positions = "#1=passenger_name,#2=passenger_age,#3=email,#4=destination"

    @Test(arguments: [
        ([ana, leo], 1), ([ana], 1), (["Lista de marzo", "", ana, leo], 3), (["Grupo", ana, leo], 2),
        ([ana, "Pasajero;7;leo@example.com;Destino", leo], 1),
        (["Eva;1990-01-02;;Cali", "Leo;2001-03-04;l@x.co;Cali"], 1),
        ([ana, leo, "Pasajero;Edad"], 1), ([ana, SampleList.header, leo], 1),
    ])
    func areRefused(lines: [String], firstData: Int) async throws {
        for options in [[], ["--columns", positions], ["--columns", "ana@example.com=email"]] {
            let message = try await SampleList.stopMessage(Array(lines.joined(separator: "\n").utf8), options)
            #expect(message.contains("no headings: add a line with them above line \(firstData)"), "\(message)")
        }
    }

    @Test(arguments: [
        "Col1;Col2;Col3;Col4;Col5", "Wer;Alter;Post;Ziel;Jahr", SampleList.header + ";2025",
        "Agencia Sol;3001234567;ventas@example.com\n" + SampleList.header + ";Notas",
    ])
    func unusualHeadingsAreRead(header: String) async throws {
        let list = try await SampleList("\(header)\n\(Self.ana);1\n\(Self.leo);1\n", "--columns", positions)
        #expect(list.names == ["Ana Gómez", "Leo Paz"])
    }
}
