import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

extension SampleRequest {
    func moving(to email: String) -> SampleMessage { command("booking.change", #""email": "\#(email)""#) }
}

extension Intake {
    /// Erases an address, and returns the result that is sent to dead-letter.
    func forget(_ email: String, preview: Bool? = nil, edit: (inout CustomerForget) -> Void = { _ in })
        async throws -> CustomerForgotten
    {
        var command = CustomerForget(email: email, preview: preview)
        edit(&command)
        let disposition = try await handle(SampleMessage("customer.forget", JSON.encode(command)))
        let sent = disposition.messages.first { $0.message.type == RoutingKey.customerForgotten }
        return try CustomerForgotten.read(try #require(sent, "\(disposition)").message.body)
    }

    /// Counts the tables that have a text in any row, in any letter case.
    func tables(containing text: String) async throws -> Int {
        try await selectInt(
            """
            SELECT count(*) FROM pg_tables WHERE schemaname = 'public'
                AND query_to_xml('SELECT * FROM ' || tablename, false, false, '')::text ILIKE '%\(text)%'
            """)
    }
}
