/// Formats durations, given in seconds, for the report and the terminal.
package enum TimeFormat {
    /// Minutes and seconds, such as `10:07`.
    package static func clock(_ seconds: Double) -> String {
        let whole = Int(seconds.rounded())
        return "\(whole / 60):\(whole % 60 < 10 ? "0" : "")\(whole % 60)"
    }

    /// A short time, such as `12 ms` or `1.2 s`.
    static func brief(_ length: Double) -> String {
        length < 1 ? "\(Int((length * 1000).rounded())) ms" : seconds(length)
    }

    /// A time, such as `0.4 s` or `95 s`.
    package static func seconds(_ length: Double) -> String {
        length < 10 ? "\((length * 10).rounded() / 10) s" : "\(Int(length.rounded())) s"
    }
}
