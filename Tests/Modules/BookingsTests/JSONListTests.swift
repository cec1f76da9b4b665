import CarameloContract
import Testing

@testable import CarameloBookings

/// The columns of JSON are inferred in the same way as the columns of a table.
@Suite struct JSONListTests {
    private let ana = #""passenger_name":"Ana","passenger_age":9,"email":"ana@example.com","destination":"Cali""#

    /// The samples are pretty-printed and compact JSON.
    @Test func listsOfObjects() async throws {
        let object = "{\n  \(ana)\n}"
        for text in ["[\n\(object),\n\(object)\n]\n", "\(object)\n\(object)", "[{\(ana)}, {\(ana)}]"] {
            #expect(try await SampleList(text, "--doubles").rows.count == 2, "\(text)")
        }
        let broken = try await SampleList("[{\(ana), \"note\": \"}\\\"{\"},\n{\(ana)")
        #expect(broken.rows.count == 1 && Array(broken.problems.keys) == [2])
        #expect(try await SampleList.stopMessage("[1, 2]").contains("not a list of objects"))
    }

    @Test func statusAndQuantity() async throws {
        let found = try await SampleList(
            "{\(ana),\"status\":\"cancelled\",\"quantity\":1}\n{\(ana),\"status\":\"paid\",\"quantity\":3}")
        #expect(found.rows.isEmpty && found.leftOut == [1] && found.problems[2]?.contains("one passenger") == true)
    }

    @Test func otherNames() async throws {
        let rest = #""edad": 34, "correo": "a@x.co", "destino": "Cali""#
        for name in [
            #""nombre": "Ana Gil""#, #""last_name": "Gil", "firstName": "Ana""#, #""passenger": {"name": "Ana Gil"}"#,
        ] {
            #expect(try await SampleList("{\(name), \(rest)}").names == ["Ana Gil"], "\(name)")
        }
        let named = try await SampleList(
            #"{"b": "Gil", "a": "Ana", \#(rest)}"#, "--columns", "a=passenger_name,b=passenger_name")
        #expect(named.names == ["Ana Gil"])
    }

    @Test func spellingsOfMembers() async throws {
        let found = try await SampleList("{\(ana),\"hasPet\":true}\n{\(ana),\"has_pet\":false,\"seat\":\"9A\"}")
        #expect(found.requests.map(\.hasPet) == [true, false])
        #expect(found.notes == "'hasPet' is has_pet; ignored: 'seat'")
        #expect(try await SampleList.stopMessage("{\(ana)}\n{\(ana),\"has_pett\":true}").contains("'has_pett=has_pet'"))
    }

    @Test("the strings of a wrapper object are added to its rows")
    func wrappedLists() async throws {
        let found = try await SampleList(
            "{\"flight\": \"F1\", \"count\": 2, \"data\": [\n{\(ana)},\n{\(ana.replacing("Ana", with: "Eva"))}\n]}")
        #expect(found.requests.map(\.flightID) == ["F1", "F1"] && found.rows.map(\.location.line) == [2, 3])
        #expect(found.notes.contains("ignored keys: 'count'"))
        let two = "{\"confirmed\": [{\(ana)}], \"waitlist\": [{\(ana),\"pet\":1}]}"
        #expect(try await SampleList.stopMessage(two).contains("'waitlist'"))
        let row = try await SampleList("{\(ana),\"contacts\":[{\"name\":\"Eva\",\"email\":\"e@x.co\",\"age\":3}]}")
        #expect(row.names == ["Ana"])
    }

    @Test("a quoted amount of digits needs its unit")
    func quotedAmounts() async throws {
        let sale = "{\(ana),\"confirmed_at\":\"2025-11-03\","
        for amounts in [#""total_price":"20800000""#, #""base_fare":20000000,"tax":"800000""#] {
            #expect(
                try await SampleList.stopMessage(sale + amounts + "}", "--history").contains("--amounts hundredths"))
            let found = try await SampleList(sale + amounts + "}", "--history", "--amounts", "hundredths")
            #expect(found.rows.map(\.pastSale?.price.total) == [20_800_000])
        }
        let decimal = try await SampleList(sale + #""total_price":"208000.00"}"#, "--history")
        #expect(decimal.rows.map(\.pastSale?.price.total) == [20_800_000])
    }

    @Test("only the contract's keys imply amounts in hundredths")
    func amounts() async throws {
        let text = "{\(ana),\"fecha\":\"2025-11-03\",\"total\":208000}"
        #expect(try await SampleList.stopMessage(text, "--history").contains("--amounts pesos"))
        let found = try await SampleList(text, "--history", "--amounts", "pesos")
        #expect(found.rows.map(\.pastSale?.price.total) == [20_800_000])
    }
}
