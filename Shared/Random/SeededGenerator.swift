import FoundationEssentials

/// Generates the same random numbers for the same seed on every machine, with the SplitMix64 algorithm.
package struct SeededGenerator: RandomNumberGenerator, Sendable {
    /// The seed in `CARAMELO_TEST_SEED`, or a random seed if that variable is not set.
    package static let seed =
        ProcessInfo.processInfo.environment["CARAMELO_TEST_SEED"].flatMap { UInt64($0) } ?? .random(in: 0..<1_000_000)

    private var state: UInt64

    package init(seed: UInt64) { state = seed }

    package mutating func next() -> UInt64 {
        state &+= 0x9e37_79b9_7f4a_7c15
        var mixed = state
        mixed = (mixed ^ (mixed >> 30)) &* 0xbf58_476d_1ce4_e5b9
        mixed = (mixed ^ (mixed >> 27)) &* 0x94d0_49bb_1331_11eb
        return mixed ^ (mixed >> 31)
    }

    package mutating func number(_ range: ClosedRange<Int>) -> Int { Int.random(in: range, using: &self) }

    /// Returns true with the given probability in percent.
    package mutating func happens(_ percent: Int) -> Bool { number(1...100) <= percent }

    package mutating func one<Element>(of elements: [Element]) -> Element? { elements.randomElement(using: &self) }
}
