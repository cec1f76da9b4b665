import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloWebPages
import CarameloWorkbook

/// The download of a table, in the format that the URL parameter `file` names.
struct TableFile {
    let format: Spreadsheet.Format
    private let suffix: String
    private let mediaType: String

    /// - Throws: a `CommandReply` for an unknown format.
    init(_ suffix: String, in language: Language) throws(CommandReply) {
        self.suffix = suffix
        switch suffix {
        case "csv":
            format = .csv(hasDecimalCommas: language == .spanish)
            mediaType = "text/csv; charset=utf-8"
        case "xlsx":
            format = .workbook
            mediaType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
        default: throw .wrong("file", "must be csv or xlsx")
        }
    }

    /// The links to both formats of a page's table.
    static func buttons(_ path: String, _ query: Form) -> HTML {
        actions {
            linkButton("Excel", (query + ["file": "xlsx"]).link(path))
            linkButton("CSV", (query + ["file": "csv"]).link(path))
        }
    }

    /// - Parameter title: the name of the file, without its suffix.
    func response(title: String, _ body: Response.Body) -> Response {
        // `filename` must be ASCII, so the real name goes into `filename*` (RFC 6266).
        let name = "\(title).\(suffix)".percentEncoded
        let disposition = "attachment; filename=\"caramelo.\(suffix)\"; filename*=UTF-8''\(name)"
        return Response(.ok, ["Content-Disposition": disposition], type: mediaType, body)
    }
}
