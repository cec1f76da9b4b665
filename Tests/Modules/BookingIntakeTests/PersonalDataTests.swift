import CarameloAMQP
import CarameloContract
import CarameloPostgres
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

/// Declares what `customer.forget` does with each column that can hold text. The columns of ``PassengerField`` are
/// declared there.
@Suite("Personal data in the schema", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct PersonalDataTests {
    /// An erasure removes the personal data from these columns, or deletes the row.
    private static let erased = [
        "bookings": "customer confirmed_as", "booking_changes": "event details", "customers": "email",
        "comments": "request_id destination publisher text sentiment topics", "refused_events": "body",
    ]
    /// These columns can have personal data, and are kept until their command is executed.
    private static let keptUntilExecuted = ["inbox": "body affects result properties"]
    /// These columns have hashes of addresses, and are kept until the erasure is complete.
    private static let keptUntilComplete = ["open_erasures": "address addresses"]
    /// These columns have no data of passengers.
    private static let kept = [
        "askers": "reply_to correlation_id",
        "booking_changes": "by reason origin",
        "bookings": """
        request_id status destination reason problems publisher group_id erased_by cancelled_by moved_from \
        confirmed_schedule cancelled_schedule replaces replaced_by exchange_id requested_by
        """,
        "changes": "subject by before after",
        "commands": "request_id",
        "destinations": "destination time_zone",
        "consumers": "id queue",
        "drains": "queue confirmed_by",
        "epochs": "cause",
        "erasures": "progress",
        "flights": "flight_id destination origin",
        "forgotten": "by",
        "group_askers": "group_id reply_to correlation_id",
        "groups": "group_id",
        "held_seats": "publisher hold_id flight_id",
        "hold_uses": "publisher hold_id flight_id",
        "holds": "publisher hold_id reply",
        "inbox": "queue state subject publisher awaits",
        "installation": "currency",
        "leases": "queue",
        "lineage": "history path",
        "logins": "name",
        "mails": "id reason mail",
        "offer_askers": "subject reply_to correlation_id traceparent type reply",
        "offers": "subject periods",
        "outdated_offers": "subject",
        "publisher_terms": "publisher",
        "refused_events": "exchange routing_key event_id properties",
        "refused_keys": "exchange routing_key publisher_queue",
        "expired_keys": "exchange routing_key",
        "repeatable_commands": "field request_id",
        "tariffs": "by time_zone tariff",
    ]

    private func names(_ tables: [String: String]...) -> Set<String> {
        Set(tables.joined().flatMap { table, columns in columns.split(separator: " ").map { "\(table).\($0)" } })
    }

    /// The columns of any type but numbers, times and flags, so that a new type counts as text.
    private func textColumns(_ intake: Intake) async throws -> Set<String> {
        let rows = try await intake.database.run(
            """
            SELECT table_name || '.' || column_name AS name FROM information_schema.columns
            WHERE table_schema = 'public' AND udt_name !~ '^_?(int[248]|bool|timestamptz|uuid)$'
            """)
        return Set(try rows.map { try $0.string("name") })
    }

    @Test("every text or JSON column is declared as erased or as kept")
    func declared() async throws {
        try await Intake.with { intake in
            let declared = names(Self.erased, Self.keptUntilExecuted, Self.keptUntilComplete, Self.kept)
                .union(PassengerField.all.map { "bookings." + $0.name })
            let mismatches = try await textColumns(intake).symmetricDifference(declared)
            #expect(mismatches.isEmpty, "declare these columns, and make the erasure cover any personal data")
            try await intake.execute("ALTER TABLE bookings ADD passport varchar(20)")
            #expect(try await textColumns(intake).subtracting(declared).contains("bookings.passport"))
        }
    }

    @Test("each personal field reaches only erased columns, and no value is left after an erasure")
    func erasure() async throws {
        try await Intake.with { intake in
            func marked() async throws -> Set<String> {
                var found: Set<String> = []
                for name in try await textColumns(intake) {
                    let count = "SELECT count(*) FROM \(name.prefix { $0 != "." }) WHERE \(name)::text LIKE '%marker%'"
                    if try await intake.selectInt(count) > 0 { found.insert(name) }
                }
                return found
            }
            var request = SampleRequest()
            request.email = "marker0@example.com"
            try await intake.book(request)
            try await intake.handle(request.command("booking.comment", #""text": "marker""#))
            for value in ["marker1@example.com", "marker2@example.com"] {
                let fields = PassengerField.personal.map { #""\#($0.name)": "\#(value)""# }.joined(separator: ", ")
                try await intake.handle(request.command("booking.change", fields), isPublished: false)
            }
            let own = Set(PassengerField.personal.map { "bookings." + $0.name })
            #expect(try await marked().subtracting(names(Self.erased)) == own)
            try await intake.handle(SampleMessage("customer.forget", #"{"email": "marker2@example.com"}"#))
            #expect(try await marked() == [])
        }
    }
}
