import ArgumentParser
import CarameloContract
import Foundation
import Testing

@testable import CarameloBookings

/// `bookings comment --file` infers its columns as an import does.
@Suite struct CommentListTests {
    private func comments(_ text: String, _ options: String...) async throws -> [BookingComment] {
        let path = try SampleList.save(Array(text.utf8))
        defer { try? FileManager.default.removeItem(atPath: path) }
        let file = try ImportFile.quiet(path)
        let rules = try CarameloBookings.Comment.parse(["--file", path] + options).rules()
        var reader = try await ListReader(file, ListReview(file: file, rules: rules).inScript(), isLastPass: true)
        var comments: [BookingComment] = []
        while let records = try await reader.next() {
            comments += try records.map { try CommentRow($0, order: nil).comment }
        }
        return comments
    }

    @Test(arguments: [("Calificación (1-10)", "5"), ("Score /10", "5"), ("Puntaje", "6"), ("Rating", "5/10")])
    func otherRatingScalesNeedAnOption(heading: String, rating: String) async throws {
        let text = "request_id;Comentario;\(heading)\nc-1;Regular;\(rating)\n"
        let failure = await #expect(throws: ImportFailure.self) { try await comments(text) }
        #expect(failure?.lines.joined().contains("--out-of 10") == true)
        #expect(try await comments(text, "--out-of", "10").map(\.rating) == [3])
    }

    @Test func aDateColumnMustBeMappedOrIgnored() async throws {
        let text = "request_id,Fecha,Comentario,Estrellas\nc-9,2025-03-14,Perdieron mi maleta,1.0\n"
        let failure = await #expect(throws: ImportFailure.self) { try await comments(text) }
        #expect(failure?.lines.joined().contains("--columns 'Fecha=written_at'") == true)
        let expected = [BookingComment(requestID: "c-9", text: "Perdieron mi maleta", rating: 1)]
        #expect(try await comments(text, "--columns", "Fecha=") == expected)
        #expect(try await comments(text.replacing("Fecha", with: "Order date")) == expected)
    }
}
