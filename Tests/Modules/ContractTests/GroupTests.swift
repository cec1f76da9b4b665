import CarameloContract
import Testing

@Suite("Groups and lists")
struct GroupTests {
    private func group(_ requests: [[UInt8]], id: String = #""g-1""#) -> [UInt8] {
        let members = requests.map { String(decoding: $0, as: UTF8.self) }.joined(separator: ",")
        return body(#"{"group_id": \#(id), "requests": [\#(members)]}"#)
    }

    private func member(_ id: String, _ more: [String: String?] = [:]) -> [UInt8] {
        requestBody(["request_id": "\"\(id)\""].merging(more) { $1 })
    }

    @Test("the requests of a group keep their order, and an invalid request stays in the group")
    func members() throws {
        let read = try BookingGroup.read(group([member("b"), member("a", ["passenger_age": "131"])]))
        #expect(read.groupID == "g-1")
        #expect(read.requests.map(\.requestID) == ["b", "a"])
        #expect(read.requests.map(\.problems.count) == [0, 1])
        #expect(try read.requests[0].contentHash == BookingRequest.read(member("b")).contentHash)
    }

    @Test("a group has 1 to 50 requests, each an object with a usable id")
    func refusals() throws {
        let many = (1...51).map { member("r-\($0)") }
        #expect(try BookingGroup.read(group(Array(many.prefix(50)))).requests.count == 50)
        for (bad, field, code) in [
            (group([]), "requests", .tooShort), (group(many), "requests", .tooLong),
            (group([body("1"), body("2")]), "requests", .wrongType),
            (group([member("a"), member("b")], id: "7"), "group_id", .wrongType),
            (group([member("a"), member("b c")]), "requests[1].request_id", .malformed),
            (group([member("a"), body("{}")]), "requests[1].request_id", .missing),
        ] as [([UInt8], String, Problem.Code)] {
            let problems = refusal(of: bad)
            #expect(problems.map(\.field) == [field])
            #expect(problems.map(\.code) == [code])
        }
    }

    private func refusal(of group: [UInt8]) -> [Problem] {
        do {
            _ = try BookingGroup.read(group)
            return []
        } catch {
            return error.reply.problems ?? []
        }
    }

    @Test("a group's hash depends on its members, their order and their contents")
    func hashes() throws {
        let groups = try [
            [member("a"), member("b")], [member("b"), member("a")], [member("a"), member("c")],
            [member("a"), member("b", ["passenger_age": "8"])],
        ].map { try BookingGroup.read(group($0)).contentHash }
        #expect(Set(groups).count == 4)
        let same = try BookingGroup.read(group([member("a"), member("b", ["passenger_age": "9.0"])]))
        #expect(same.contentHash == groups[0])
    }

    @Test("publishers' routing keys match only their own bindings")
    func publishers() {
        #expect(RoutingKey.binding("query.bookings.*", matches: "query.bookings.shop-7"))
        #expect(!RoutingKey.binding("query.bookings.*", matches: "query.bookings"))
        #expect(!RoutingKey.binding("query.bookings.*", matches: "query.bookings.a.b"))
        #expect(RoutingKey.publisher(in: "query.report.shop-7", query: "query.report") == "shop-7")
        #expect(RoutingKey.publisher(in: "query.report", query: "query.report") == nil)
    }

    @Test("from and to must be given together")
    func days() throws {
        #expect(
            problems { () throws(CommandError) in try BookingsQuery.read(body(#"{"from": "2026-01-01"}"#)) } == ["to"])
        #expect(
            problems { () throws(CommandError) in try FlightsQuery.read(body(#"{"to": "2026-01-01"}"#)) } == ["from"])
        let query = try BookingsQuery.read(
            body(#"{"from": "2026-01-01", "to": "2026-01-02", "status": "confirmed", "publisher": "shop-7"}"#))
        #expect(query.status == .confirmed && query.publisher == "shop-7")
        #expect(
            problems { () throws(CommandError) in try BookingsQuery.read(body(#"{"status": "new"}"#)) } == ["status"])
    }
}
