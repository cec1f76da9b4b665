import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

/// The subcommand `bookings comment`.
struct Comment: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Store a passenger's comment on a confirmed booking, replacing any earlier comment.",
        discussion: """
            Examples:
              bookings comment 1042 "El vuelo salió a tiempo." --rating 5
              bookings comment --file comentarios.xlsx

            A file is read as by `bookings import`, with the same options: CSV, a workbook or JSON. Its columns are \
            request_id, text and optionally rating; the headings Comentario and Calificación are also recognized. A \
            comment counts on the day on which it is sent. A written_at column only decides which of two comments on \
            the same booking is kept.
            """)
    @Argument(help: BookingName.help)
    var booking: String?
    @Argument(help: "The comment.")
    var text: String?
    @OptionGroup var naming: BookingName
    @Option(help: "The rating, from 1 to 5.")
    var rating: Int?
    @Option(help: "A file with many comments; - for standard input.", transform: singleValue())
    var file: String?
    @Option(help: ArgumentHelp("The top of the file's rating scale, such as 10.", valueName: "number"))
    var outOf: Int?
    @OptionGroup(title: "Reading a file") var list: ListOptions
    @OptionGroup var broker: Broker

    func validate() throws {
        let hasFileOptions = list.isUsed || outOf != nil
        let hasSingleCommentOptions = booking != nil || rating != nil || naming.by != nil
        let isInvalid = file == nil ? text == nil || hasFileOptions : hasSingleCommentOptions
        if isInvalid {
            throw ValidationError("Give a booking and the text, or --file.")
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
        guard let booking, let text else { return }
        let confirmation = try ConfirmationPrompt.accepting(list.yes)
        let target = try await naming.resolve(booking, for: confirmation, broker)
        try confirmation.confirm("Comment on", target, broker)
        let comment = Unvalidated<BookingComment>([
            "request_id": .text(target.id), "text": .text(text), "rating": rating.map(FieldValue.number),
        ])
        let subject = target.booking.map { " on booking \($0.numberAndName)" } ?? ""
        try await broker.command(comment) { Output.standard.line("The comment\(subject) is stored.") }
    }
}
