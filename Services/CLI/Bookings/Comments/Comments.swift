import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// The subcommand `bookings comments`.
struct Comments: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Show passengers' comments, newest first.",
        discussion:
            "The sentiment of about one comment in four is misclassified. The totals of `bookings report` are more reliable."
    )
    @Option(help: "Only comments on flights to this destination.", transform: singleValue())
    var destination: String?
    @Option(help: ArgumentHelp("Only from this day on; requires --to.", valueName: "yyyy-mm-dd"))
    var from: String?
    @Option(help: ArgumentHelp("Only up to and including this day.", valueName: "yyyy-mm-dd"))
    var to: String?
    @Option(help: "Only positive, neutral or negative comments.", transform: singleValue())
    var sentiment: String?
    @OptionGroup var broker: Broker

    func run() async throws {
        let output = Output.standard
        try await broker.askPages(
            { after in
                Unvalidated<CommentsQuery>(
                    ["destination": destination, "from": from, "to": to, "sentiment": sentiment, "after": after]
                        .mapValues { $0.map(FieldValue.text) })
            }, next: \.next, isEmpty: \.comments.isEmpty
        ) { page in
            for comment in page.comments {
                let stars = comment.rating.map { ", \($0) of 5" } ?? ""
                let topics = comment.topics.isEmpty ? "" : ": " + comment.topics.map(\.rawValue).joined(separator: ", ")
                let styledDestination = output.styled(comment.destination.printable, .bold)
                output.line("\(styledDestination), \(comment.at.local), \(comment.sentiment)\(stars)\(topics)")
                output.line("  \(comment.text.printable)")
            }
        }
    }
}
