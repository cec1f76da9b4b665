import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

/// `bookings comment`
struct Comment: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Store a passenger's comment on a confirmed booking, replacing any earlier comment.",
        discussion: """
            Examples:
              bookings comment 3f0c1c5e-8d2b-4a7e-9c41-5b6f0e2d7a13 \\
                  "El vuelo salió a tiempo." --rating 5
              bookings comment --file comentarios.xlsx

            A file is read as by `bookings import`, with the same options: CSV, a workbook or JSON. Its columns are \
            request_id, text and optionally rating; the headings Comentario and Calificación are also recognized. A \
            comment counts on the day on which it is sent. A written_at column only decides which of two comments on \
            the same booking is kept.
            """)
    @Argument(help: "The request's id.")
    var id: String?
    @Argument(help: "The text.")
    var text: String?
    @Option(help: "The rating, from 1 to 5.")
    var rating: Int?
    @Option(help: "A file with many comments; - for standard input.")
    var file: String?
    @Option(help: ArgumentHelp("The top of the file's rating scale, such as 10.", valueName: "number"))
    var outOf: Int?
    @OptionGroup(title: "Reading a file") var list: ListOptions
    @OptionGroup var broker: Broker

    func validate() throws {
        if file == nil ? text == nil || list.isUsed || outOf != nil : id != nil || rating != nil {
            throw ValidationError("Give the request's id and the text, or a --file.")
        }
        _ = try rules()
    }

    func rules() throws -> ListRules {
        var rules = try ListRules(.comments, list)
        if let outOf { try rules.apply(Setting(.outOf, String(outOf))) }
        return rules
    }

    func run() async throws {
        if let file { return try await CommentFile(path: file, rules: rules(), broker: broker).run() }
        guard let id, let text else { return }
        let comment = Typed<BookingComment>([
            "request_id": .text(id), "text": .text(text), "rating": rating.map(FieldValue.number),
        ])
        try await broker.command(comment) { Output.standard.line("The comment is kept.") }
    }
}
