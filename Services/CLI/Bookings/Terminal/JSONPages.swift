import CarameloCommandLine

/// Prints the pages of a list for `--json`. A page can be empty although later pages are not, so an empty page is
/// printed only if the whole result is empty.
struct JSONPages {
    private var hasPrinted = false

    mutating func print(_ body: [UInt8], isEmpty: Bool, isLast: Bool) {
        guard !isEmpty || isLast && !hasPrinted else { return }
        Output.standard.line(body)
        hasPrinted = true
    }
}
