import CarameloContract
import Testing

@testable import CarameloBookings

/// With `--groups` a group is sent whole or not at all.
@Suite struct RowGroupsTests {
    private let header = "Grupo,Nombre,Edad,Correo,Destino\n"
    private let children = "G3,Nico Lara,6,m@x.co,Cali\nG3,Sara Lara,4,m@x.co,Cali\n"
    private let other = "G4,Eva Paz,30,e@x.co,Cali\n"

    @Test(arguments: [
        "G3,Marta Lara,38,marta(at)x.co,Cali\n", "G3,Lara, Marta,38,m@x.co,Cali\n",
        "G3,\"Marta\" Lara,38,m@x.co,Cali\n",
        "g3 ,Marta Lara,,m@x.co,Cali\n",
    ])
    func anInvalidRowBlocksItsGroup(mother: String) async throws {
        let found = try await SampleList(header + mother + children + other, "--groups")
        #expect(found.names == ["Eva Paz"] && Set(found.problems.keys) == [2, 3, 4])
    }

    @Test func rowsNeedNotBeAdjacent() async throws {
        let found = try await SampleList(header + children + other + "G3,Marta Lara,38,m@x.co,Cali\n", "--groups")
        #expect(found.rows.map(\.groupID) == ["G3", "G3", "G3", "G4"])
    }

    @Test func tooLarge() async throws {
        let rows = (0...50).map { "G,Ana,\($0),a@x.co,Cali\n" }.joined()
        #expect(try await SampleList(header + rows, "--groups").problems.count == 51)
    }

    @Test func theReportKeepsGroups() async throws {
        let text = header + "G3,Marta Lara,38,marta(at)x.co,Cali\n" + children + other
        let report = try await SampleList(text, "--groups").reported().report
        #expect(try await SampleList(report, "--groups").names == ["Eva Paz"])
        let corrected = report.replacing("(at)", with: "@")
        #expect(try await SampleList(corrected, "--groups").rows.map(\.groupID) == ["G3", "G3", "G3", "G4"])
        #expect(try await SampleList.stopMessage(corrected).contains("--groups"))
    }
}
