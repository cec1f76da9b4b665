/// Boundary values of numeric types. Random mutations of bytes rarely produce these numbers in a text.
private let limits = [
    "0", "-1", "255", "9999", "32767", "65536", "2147483647", "4294967296", "99999999999999999", "2305843009213693952",
    "9223372036854775807", "-9223372036854775808", "18446744073709551616", "1e308", "1e-400", "1e9223372036854775807",
    "nan", "inf",
]

@_silgen_name("LLVMFuzzerMutate")
private func mutateBytes(_ start: UnsafeMutablePointer<UInt8>, _ count: Int, _ capacity: Int) -> Int

/// Replaces a number with a limit in every third call, and otherwise applies libFuzzer's mutations.
/// - Returns: the new size of the input.
@_cdecl("LLVMFuzzerCustomMutator")
public func mutate(_ start: UnsafeMutablePointer<UInt8>, _ count: Int, _ capacity: Int, _ seed: UInt32) -> Int {
    guard seed.isMultiple(of: 3) else { return mutateBytes(start, count, capacity) }
    var input = Array(UnsafeBufferPointer(start: start, count: count))
    let numbers = input.split { $0 < UInt8(ascii: "0") || $0 > UInt8(ascii: "9") }
    let (choice, limit) = Int(seed / 3).quotientAndRemainder(dividingBy: limits.count)
    guard !numbers.isEmpty else { return mutateBytes(start, count, capacity) }
    input.replaceSubrange(numbers[choice % numbers.count].indices, with: limits[limit].utf8)
    start.update(from: input, count: min(input.count, capacity))
    return min(input.count, capacity)
}
