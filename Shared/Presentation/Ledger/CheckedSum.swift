extension Sequence<Int> {
    /// The sum; nil if it overflows, which a few thousand of the largest permitted prices can cause.
    package var checkedSum: Int? { Int(exactly: reduce(Int128(0)) { $0 + Int128($1) }) }
}
