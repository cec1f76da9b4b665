import CarameloContract
import Testing

@testable import CarameloBookings

/// Stored ids are derived from these values. If a value changes, a list that is imported again is booked twice.
@Suite("The normal form of a row never changes") struct RowIdentityTests {
    @Test(
        arguments: [
            ("medellin", ["Medellín", "MEDELLIN", "Medelli\u{301}n", "Ｍｅｄｅｌｌｉｎ"]),
            ("sanandres2", ["San Andrés (2)", "san-andres 2", "SanAndres２"]),
            ("oneil", ["O'Neil", "O’Neil", "Oʼneil"]), ("majose", ["Mª José", "Ma. Jose"]),
            ("weiss", ["Weiß", "WEISS", "WEIẞ"]), ("istanbul", ["İstanbul", "ıstanbul"]),
            ("lodz", ["Łódź"]), ("soren", ["SØREN"]), ("dangnguyen", ["Đặng Nguyễn"]), ("hamrun", ["Ħamrun"]),
            ("thordis", ["Þórðís"]), ("aeoefi", ["Æ Œ ﬁ"]), ("οδοσ", ["Οδός", "ΟΔΟΣ"]), ("петр", ["Пётр", "ПЕТР"]),
            ("李娜", ["李 娜"]), ("\u{1100}\u{1175}\u{11B7}", ["김"]), ("محمد", ["مُحَمَّد"]), ("?!", ["?!"]),
        ] as [(String, [String])])
    func texts(normalForm: String, spellings: [String]) {
        for text in spellings { #expect(Array(text.normalForm.utf8) == Array(normalForm.utf8), "\(text)") }
    }

    @Test func ids() async throws {
        let list = """
            passenger_name,passenger_age,email,destination,has_pet,has_promotion,flight_id,expires_at
            Ana Gómez,34,Ana@example.com,San Andrés,,,,
            ANA GOMEZ,34,ana@example.com,san andres,,,,
            Łukasz Nowak,30/04/1992,l@example.com,Cali,yes,yes,AV 1,2026-11-21T05:00:00-05:00
            """
        let found = try await SampleList(list, "--doubles", "--batch", "Week 1")
        #expect(
            found.ids == [
                "import-19d54468596230aa0ad530a57aff0fa9", "import-d3f82eb74fc4d66fcf8d8d405b9fc12e",
                "import-995be8592bb1337aa9adf97522ae7468",
            ])
        var identity = found.rows[0].identity
        identity.namesake = "San Andrés"
        #expect(identity.hash.digits == "ec1624a03e6f7f1b401415c9a4b6de81")
        let sale = try await SampleList(SampleList.sale("Total", "208000"), "--history")
        #expect(sale.ids == ["history-967080a5207ea49bf0dc597c885bd705"])
    }
}
