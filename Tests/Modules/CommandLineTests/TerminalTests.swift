import CarameloCommandLine
import CarameloLanguages
import Testing

@Suite struct BarTests {
    @Test func barsAreAsLongAsTheirShare() {
        #expect(NumberFormat.bar(0, of: 10, width: 10) == "")
        #expect(NumberFormat.bar(10, of: 10, width: 10) == "██████████")
        #expect(NumberFormat.bar(1, of: 1_000, width: 10) == "▏")
        #expect(NumberFormat.bar(5, of: 0, width: 10) == "")
        #expect(NumberFormat.bar(25, of: 100, width: 10) == "██▌")
    }
}

@Suite struct WidthTests {
    @Test(arguments: [
        ("San Andrés", 10), ("San Andre\u{301}s", 10), ("李小龍", 6), ("👨‍👩‍👧", 2), ("", 0), ("Łukasz Żak", 10),
    ])
    func widthCountsCharactersNotBytes(text: String, columns: Int) {
        #expect(text.columns == columns)
        #expect(text.padded(to: 12).columns == 12)
    }

    @Test func longTextsAreCut() {
        #expect("Cartagena".cut(to: 9) == "Cartagena")
        #expect("Cartagena".cut(to: 5) == "Cart…")
        #expect("李小龍".cut(to: 5) == "李小…")
    }

    @Test func controlCharactersAreReplaced() {
        #expect("a\u{1b}[31m\r\nb\u{202e}c\u{9b}d".printable == "a\u{fffd}[31m\u{fffd}\u{fffd}b\u{fffd}c\u{fffd}d")
        #expect("Niño 山田".printable == "Niño 山田")
    }
}
