/// Classifies a status, such as `Paid` or `Cancelado`, by the stems of its words, to decide whether its row is
/// imported.
enum StatusWord: Equatable {
    /// The row is imported.
    case yes
    /// The row is left out, because it is cancelled, refunded or failed.
    case no
    /// Only the user can decide whether to import the row, as for `pending` or `partially refunded`.
    case ambiguous
    /// The value contains no known status word.
    case unknown

    private static let yesStems = stems(
        """
        paid pag confirm complet attend asisti issu emit sold vend activ ok yes si approv aprob success successful \
        succeed exitos settl fulfill finish finaliz book ticket reserv register registr inscrit check flown vol vigent \
        board abord embarc valid accept acept captur deliver entreg going
        """)
    private static let noStems = stems(
        """
        cancel cancell refund reembols devuelt anul void reject rechaz fail fall declin delet elimin expir venc caduc \
        withdrawn retir desisti revok chargeback
        """)
    private static let ambiguousStems = stems(
        """
        pend pendient wait waitlist esper standby suplent hold process proces unpaid unconfirm inactiv partial \
        partially parcial draft borrador baj noshow tentativ provisional cotiz abandon cancelacion cancellation
        """)
    /// Words that don't affect the classification.
    private static let neutral = stems(
        "total fully in wc by por el la the customer client user usuari order pedid orden payment status estad")

    init(_ value: String) {
        let stems = Set(value.words.map(Self.stem)).subtracting(Self.neutral)
        if stems.isDisjoint(with: Self.yesStems), stems.isDisjoint(with: Self.noStems),
            stems.isDisjoint(with: Self.ambiguousStems)
        {
            self = .unknown
        } else if stems.isSubset(of: Self.yesStems) {
            // `Por pago` means that the payment is still due.
            self = value.words.first == "por" ? .ambiguous : .yes
        } else {
            self = stems.isSubset(of: Self.yesStems.union(Self.noStems)) ? .no : .ambiguous
        }
    }

    /// Whether a text contains a negative or ambiguous status word.
    static func hasWarningWord(_ text: String) -> Bool {
        text.words.map(stem).contains { noStems.contains($0) || ambiguousStems.contains($0) }
    }

    /// Whether a value consists only of a status that excludes its row. A note that merely mentions such a status does
    /// not count.
    static func isExclusion(_ value: String) -> Bool {
        let words = value.words
        let rest = words.filter { !["no", "not", "sin", "on", "en", "de", "list", "lista"].contains($0) }
        let stems = Set(rest.map(stem)).subtracting(neutral)
        if ["no", "show"] == words { return true }
        guard !stems.isEmpty, stems.isSubset(of: noStems.union(yesStems).union(waiting)) else { return false }
        if !stems.isSubset(of: yesStems) { return true }
        // A positive status excludes its row if it is negated, as in `not paid`.
        return ["no", "not", "sin"].contains(words[0]) && words.count > 1
    }

    /// The ambiguous words that denote a booking status under any heading. Others, such as `Pendiente` or `Baja`, could
    /// refer to anything.
    private static let waiting = stems("wait waitlist esper standby noshow unpaid cancelacion cancellation")

    /// A fast filter for ``isExclusion(_:)`` that compares only the first three bytes, for columns with many distinct
    /// values.
    static func mayBeExclusion(_ value: String) -> Bool { beginnings.contains(value.utf8.prefix(3).map { $0 | 0x20 }) }

    private static let beginnings = Set(
        noStems.union(waiting).union(["lista", "no "]).map { Array($0.utf8.prefix(3)) })

    /// Whether a word has the form of a participle, as most statuses have.
    static func isParticiple(_ word: String) -> Bool {
        ["ado", "ada", "ido", "ida", "ed", "ing", "ente", "ando"].contains(where: word.singular.hasSuffix)
    }

    /// A folded word without the endings of plural, gender and participle. An infinitive keeps its ending, since
    /// `por pagar` is not `pagado`.
    private static func stem(_ word: String) -> String {
        if ["success", "process", "status", "succeed", "going", "yes"].contains(word) { return word }
        let word = word.hasSuffix("s") ? String(word.dropLast()) : word
        let endings = ["ado", "ada", "ido", "ida", "ing", "ed", "o", "a", "e"]
        let ending = endings.first { word.hasSuffix($0) && word.count - $0.count >= 3 }
        return String(word.dropLast(ending?.count ?? 0))
    }

    private static func stems(_ list: String) -> Set<String> {
        Set(list.split(separator: " ").flatMap { [String($0), stem(String($0))] })
    }
}
