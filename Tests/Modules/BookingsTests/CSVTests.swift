import Testing

@testable import CarameloBookings

@Suite struct CSVTests {
    /// Parses a text in pieces of the given size.
    private func rows(_ text: String, separator: String = ",", piece: Int = .max) -> [TableRow] {
        var scanner = CSVScanner(separator: separator.utf8.first ?? 0)
        var rest = Array(text.utf8)[...]
        var rows: [TableRow] = []
        while !rest.isEmpty {
            rows += scanner.take(Array(rest.prefix(piece)), isLast: false)
            rest = rest.dropFirst(piece)
        }
        return rows + scanner.take([], isLast: true)
    }

    @Test(arguments: [1, 2, 3, 7, .max]) func resultDoesNotDependOnPieceSize(piece: Int) {
        let text = "a,b\n\"x \"\"y\"\", z\",\"1\n2\"\n\n,\n\"\",é\n \"p, q\" , r\nlast,\"\""
        let found = rows(text, piece: piece)
        #expect(
            found.map(\.cells) == [
                ["a", "b"], ["x \"y\", z", "1\n2"], ["", ""], ["", "é"], ["p, q", " r"], ["last", ""],
            ])
        #expect(found.map(\.line) == [1, 2, 5, 6, 7, 8])
    }

    @Test(arguments: [1, 5, .max]) func scanningResumesAfterAMalformedRow(piece: Int) {
        let text = "a,b\n\"open,1\nx,2\n\"y\" z,3\nq\"q,4\nw,5\n\"never,6\nv,7\n"
        let found = rows(text, piece: piece)
        #expect(found.filter { $0.problem != nil }.map(\.line) == [2, 4, 5, 7])
        #expect(found.filter { $0.problem == nil }.map(\.line) == [1, 3, 6, 8])
    }

    @Test func anUnterminatedRowIsRefused() {
        let text = "a,b\n\"" + String(repeating: "x", count: 200_000) + "\nc,d\n"
        let found = rows(text, piece: 65_536)
        #expect(found.map(\.line) == [1, 2, 3])
        #expect(found[1].problem != nil)
    }
}
