import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloWorkbook
import Glibc

/// Writes the CSV file of `--report`, which has the result of each row. The user can correct it in a spreadsheet and
/// import it again.
///
/// A rejected row is written with its retry id, so importing the report requests that row again exactly once. All other
/// rows keep their ids, so nothing is booked twice.
struct ImportReportFile: Sendable {
    /// The columns that precede the request's fields. An import does not map them to fields.
    static let columns = ["line", "outcome", "reason", "what_to_do"]
    /// The outcome of possible duplicates.
    static let duplicate = "double"
    /// The outcome of rows and other lines that are left out. Importing the report leaves them out again.
    static let leftOut = "left_out"
    /// The maximum number of rows that are buffered to preserve the order of the input file.
    private static let maxWaiting = 20_000

    private var separator = UInt8(ascii: ",")
    private let fields: [ImportField]
    private let path: String
    // nonisolated(unsafe) because a FILE is not Sendable. Only the actor ImportState uses it.
    nonisolated(unsafe) private let file: UnsafeMutablePointer<FILE>
    private var hasHeader = false
    private var skippedSheets: [SkippedSheet] = []
    /// The serial number of the next row to write. Later rows whose results arrive first are kept in `waiting`.
    private var next = 0
    private var waiting: [Int: [UInt8]] = [:]

    /// - Parameter fields: the columns after ``columns``.
    /// - Throws: status 73 if the file already exists or can't be created.
    init(_ path: String, fields: [ImportField]) throws(ImportFailure) {
        guard let file = fopen(path, "wxe") else {
            let isThere = errno == EEXIST
            let reason =
                isThere
                ? "the file already exists: choose another name, or remove the file" : String(cString: strerror(errno))
            throw ImportFailure("--report \(path): \(reason)", status: 73)
        }
        self.path = path
        self.file = file
        self.fields = fields
    }

    /// Creates a report with the same fields and separator as the input.
    init(_ path: String, of list: InferredList) throws(ImportFailure) {
        let fields = list.rules.fields.filter { field in
            !field.isContact || list.rules.defaults[field] != nil || list.layouts.contains { $0.has(field) }
        }
        try self.init(path, fields: fields)
        separator = list.profile.separator
        skippedSheets = list.profile.skippedSheets
    }

    /// - Parameter isRejected: whether the row may be requested again.
    mutating func add(
        _ row: ImportRow, _ outcome: String, _ reason: String = "", _ advice: String = "", isRejected: Bool = false
    ) {
        let request = row.request
        var values = ImportValues()
        values[.passengerName] = .text(request.passengerName)
        values[.passengerAge] = .number(request.passengerAge)
        values[.email] = .text(request.email)
        values[.destination] = .text(request.destination)
        let id = isRejected ? ImportHash.retryID(after: request.requestID) : request.requestID
        // A row that was not sent gets no generated id, because the user may still edit the row, which changes the id.
        let isUnsent = ["valid", Self.duplicate].contains(outcome)
        values[.requestID] = .text(isUnsent && row.fileID == nil ? "" : id)
        values[.hasPet] = .flag(request.hasPet)
        values[.hasPromotion] = .flag(request.hasPromotion)
        values[.flightID] = request.flightID.map { .text($0) }
        values[.expiresAt] = request.expiresAt.map { .text($0.description) }
        values[.phone] = request.phone.map { .text($0) }
        values[.language] = request.language.map { .text($0) }
        values[.groupID] = row.groupID.map { .text($0) }
        row.pastSale?.write(to: &values)
        add(row.location, outcome, reason, advice, values)
    }

    mutating func add(
        _ location: RowLocation, _ outcome: String, _ reason: String, _ advice: String, _ values: ImportValues
    ) {
        let line = (location.sheet.map { $0 + "!" } ?? "") + String(location.line)
        let row = row([line, outcome, reason, advice] + fields.map(values.text))
        if location.serial < next { return write(row) }
        waiting[location.serial] = row
        while let row = waiting.removeValue(forKey: next) {
            write(row)
            next += 1
        }
        if waiting.count > Self.maxWaiting { writeWaiting() }
    }

    mutating func finish() {
        writeWaiting()
        for sheet in skippedSheets {
            let advice = sheet.isList ? "import it with \(Setting(.sheet, sheet.name).shellArguments)" : ""
            write(row([sheet.name + "!", Self.leftOut, sheet.sentence, advice] + fields.map { _ in "" }))
        }
        write([])
        if fclose(file) != 0 { fail() }
    }

    func remove() {
        fclose(file)
        unlink(path)
    }

    /// Writes the buffered rows without waiting for the missing ones before them.
    private mutating func writeWaiting() {
        for (_, row) in waiting.sorted(by: { $0.key < $1.key }) { write(row) }
        next = (waiting.keys.max() ?? next - 1) + 1
        waiting = [:]
    }

    private func row(_ texts: [String]) -> [UInt8] {
        var row: [UInt8] = []
        for (index, text) in texts.enumerated() {
            if index > 0 { row.append(separator) }
            row += text.csvValue(separator: separator).utf8
        }
        return row + "\r\n".utf8
    }

    private mutating func write(_ row: [UInt8]) {
        var bytes = row
        if !hasHeader {
            bytes = Spreadsheet.byteOrderMark + self.row(Self.columns + fields.map(\.name)) + row
            hasHeader = true
        }
        if fwrite(bytes, 1, bytes.count, file) < bytes.count { fail() }
    }

    /// Exits after a write error. The incomplete report is removed, because it would look complete and would prevent
    /// the repeated command from starting.
    private func fail() -> Never {
        let reason = String(cString: strerror(errno))
        unlink(path)
        Output.error.line("bookings: --report \(path.printable): \(reason); repeat the command to resume")
        exit(74)
    }
}
