import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("The search for bookings", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct SearchTests {
    @Test("finds words of a name, or their beginnings, in any order, letter case and accents")
    func names() async throws {
        let names = [
            "Marta Ñáñez Ruiz", "MARIANA NANEZ", "Ana Mari\u{301}a O'Brien", "Łukasz Ruiz-Pérez", "Иван Петров",
            "Nguyễn Thị", "김 민수", "Anabel (100%)",
        ]
        let searches = [
            "nanez": [1, 0], " RUIZ   marta ": [0], "ñañez mariana": [1], "ana": [7, 2], "maría": [2, 1], "obrien": [2],
            "o’brien": [2], "perez lukasz": [3], "ruiz": [3, 0], "ПЕТРОВ": [4], "nguyen thi": [5], "민수": [6],
            "100": [7], "mar": [2, 1, 0], "rui ÑAÑ": [0], "obri": [2], "пет": [4], "arta": [], "martas": [],
            "marta perez": [], "%": [], ".*": [], " ": [], "(ana": [7, 2],
        ]
        try await Intake.with { intake in
            for (index, name) in names.enumerated() {
                var request = SampleRequest()
                request.id = "r\(index)"
                request.name = name
                try await intake.handle(request.message)
            }
            for (text, indices) in searches {
                #expect(try await intake.find(text) == indices.map { "r\($0)" }, "\(text)")
            }
        }
    }

    @Test("finds a number, a request id and a group, even if one text matches several of them")
    func ids() async throws {
        try await Intake.with { intake in
            var requests = (0..<5).map { _ in SampleRequest() }
            for (index, id) in ["juan", "1", "g.1", "g.2", "last"].enumerated() { requests[index].id = id }
            requests[1].destination = "Nowhere"
            for request in requests[0...1] { try await intake.book(request) }
            let members = requests[2...3].map { String(decoding: $0.body, as: UTF8.self) }.joined(separator: ",")
            try await intake.handle(SampleMessage("booking.group", #"{"group_id": "g", "requests": [\#(members)]}"#))
            let searches = [
                "1": ["1", "juan"], "#2": ["1"], "g": ["g.2", "g.1"], "g.1": ["g.1"], "99": [],
                "juan": ["g.2", "g.1", "1", "juan"], "99999999999999999999": [],
            ]
            for (text, ids) in searches { #expect(try await intake.find(text) == ids, "\(text)") }
            let found = try await intake.ask("query.find", #"{"text": "2"}"#, as: FoundBookings.self)
            let rejected = try await intake.booking(requests[1])
            #expect(found == FoundBookings(bookings: [.decided(rejected)], next: nil))
        }
    }

    @Test("finds the current address in any letter case, with and without its index", arguments: [true, false])
    func addresses(isIndexed: Bool) async throws {
        try await Intake.with { intake in
            if !isIndexed { try await intake.execute("DROP INDEX bookings_of_addresses") }
            var requests = (0..<3).map { _ in SampleRequest() }
            for (index, email) in ["JOSÉ@Example.com", "josè@example.com", "typo@example.com"].enumerated() {
                requests[index].email = email
                try await intake.book(requests[index])
            }
            try await intake.handle(requests[2].command("booking.change", #""email": "José@example.com""#))
            #expect(try await intake.find("josé@EXAMPLE.com ") == [requests[2].id, requests[0].id])
            #expect(try await intake.find("typo@example.com") == [])
        }
    }

    @Test("an address that was set by a change is found as a customer without points")
    func customer() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            try await intake.book(request)
            let query = #"{"email": "new@example.com"}"#
            #expect(try await intake.ask("query.customer", query).code == .notFound)
            try await intake.handle(request.command("booking.change", #""email": "New@example.com""#))
            let customer = try await intake.ask("query.customer", query, as: CustomerAnswer.self)
            #expect(customer == CustomerAnswer(email: "new@example.com", loyaltyPoints: 0, bookings: 1))
        }
    }

    @Test("pages fit a message, and have each booking once regardless of the time limit")
    func pages() async throws {
        try await Intake.with { intake in
            let numbers = Array(1...230) + [50_000, 9_000_000_000]
            try await intake.execute(
                """
                INSERT INTO bookings (number, request_id, content_hash, accepted_at, settled_at, status,
                    passenger_name, email)
                SELECT n, 'r' || n, 0, now(), now(), 'confirmed', 'Eva ' || repeat('ß', 190),
                    repeat('ß', 240) || '@example.com' FROM unnest(ARRAY\(numbers)) n
                """)
            try await intake.execute("INSERT INTO groups VALUES ('eva', 0, ARRAY\(Array(1...50)))")
            let latestFirst = numbers.reversed().map { "r\($0)" }
            let address = String(repeating: "ß", count: 240) + "@example.com"
            for limit in [Duration.zero, .seconds(60)] {
                #expect(try await intake.find("EVA", within: limit) == latestFirst)
                #expect(try await intake.find(address, within: limit) == latestFirst)
                let groupToo = try await intake.find("eva", within: limit)
                #expect(groupToo.first == "r50" && groupToo.sorted() == latestFirst.sorted())
            }
        }
    }
}

extension Intake {
    /// The request ids on all pages of a search.
    fileprivate func find(_ text: String, within limit: Duration = .seconds(60)) async throws -> [String] {
        var ids: [String] = []
        var query = FindQuery(text: text)
        repeat {
            let page = try await Search(database: database, timeLimit: limit).page(FindQuery.read(JSON.encode(query)))
            #expect(JSON.encode(page).count < Contract.maximumBodySize)
            for booking in page.bookings {
                switch booking {
                case .pending(let id, _): ids.append(id)
                case .decided(let outcome): ids.append(outcome.requestID)
                }
            }
            query.after = page.next
        } while query.after != nil
        return ids
    }
}
