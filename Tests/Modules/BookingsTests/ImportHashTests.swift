import Testing

@testable import CarameloBookings
@testable import CarameloContract

@Suite struct ImportHashTests {
    /// Otherwise, rows that differ only in a newly added field would get the same id.
    @Test(
        "each hashed field of a request changes the id of its row",
        arguments: BookingRequest.hashedFields.dropFirst().map(\.name))
    func everyField(name: String) throws {
        let values = ["7", "true", #""a@example.com""#, #""2030-01-01T00:00:00Z""#]
        let hashes = try values.map { value in
            var fields = try Fields.of(Array(#"{"\#(name)": \#(value)}"#.utf8))
            return id(BookingRequest(&fields))
        }
        #expect(hashes.contains { $0 != id(BookingRequest()) })
    }

    private func id(_ request: BookingRequest) -> String {
        RowIdentity(
            ticket: Ticket(request), typedDestination: "", birthDate: nil, expiresAt: request.expiresAt, batch: ""
        ).id
    }
}
