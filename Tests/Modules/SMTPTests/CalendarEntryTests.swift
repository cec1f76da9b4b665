import CarameloMailServer
import Testing

@testable import CarameloSMTP

@Suite("Calendar entries")
struct CalendarEntryTests {
    private func entry(_ summary: String) throws -> CalendarEntry {
        var entry = CalendarEntry(
            id: "1@example.com", sequence: 7, date: 1_795_255_200, organizer: try #require(MailAddress("a&b@c.co")))
        entry.start = 1_931_306_700
        entry.summary = summary
        entry.details = ["one", "two"]
        return entry
    }

    @Test("have the required properties, and their text cannot inject another property")
    func published() throws {
        let expected = #"""
            BEGIN:VCALENDAR
            VERSION:2.0
            PRODID:-//Caramelo//notifier//EN
            METHOD:PUBLISH
            BEGIN:VEVENT
            UID:1@example.com
            SEQUENCE:7
            DTSTAMP:20261121T100000Z
            DTSTART:20310315T020500Z
            ORGANIZER:mailto:a%26b@c.co
            SUMMARY:a\;b\,c\\n URL:x
            DESCRIPTION:one\ntwo
            STATUS:CONFIRMED
            END:VEVENT
            END:VCALENDAR

            """#
        #expect(try entry("a;b,c\\n\r\nURL:x").text == expected.replacing("\n", with: "\r\n"))
    }

    @Test("are folded after 75 bytes, between characters")
    func folding() throws {
        for length in 60...80 {
            let summary = String(repeating: "x", count: length) + String(repeating: "é✈𝄞", count: 20)
            let text = try entry(summary).text
            #expect(text.split(separator: "\r\n").allSatisfy { $0.utf8.count <= 75 })
            #expect(text.replacing("\r\n ", with: "").contains("\r\nSUMMARY:\(summary)\r\n"))
        }
    }

    @Test("have a file name that is safe in a header and in a path")
    func fileName() throws {
        var entry = try entry("")
        #expect(entry.fileName == "event.ics")
        entry.name = "../AV 1\"\r\nñ-7"
        #expect(entry.fileName == "AV-1-7.ics")
    }

    @Test("arrive unchanged beside the text", .enabled(if: canUseServer, serverIsMissing))
    func attached() async throws {
        let server = try MailServer()
        defer { server.stop() }
        var cancellation = try entry(String(repeating: "San Andrés = ", count: 20))
        cancellation.isCancelled = true
        var mail = try mail()
        mail.calendarEntries = [cancellation]
        #expect(try await connect(server).send(mail) == .sent)
        let received = try #require(try server.report().mails.first)
        #expect(received.type == "multipart/mixed" && received.defects.isEmpty)
        #expect(received.parts.map(\.type) == ["text/plain", "text/html"])
        #expect(received.calendar == cancellation.text && received.calendarMethod == "CANCEL")
        #expect(cancellation.text.contains("METHOD:CANCEL") && cancellation.text.contains("STATUS:CANCELLED"))
    }
}
