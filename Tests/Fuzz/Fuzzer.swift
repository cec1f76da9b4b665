import Foundation

/// Runs libFuzzer on a reader, in the root folder of the project:
///
///     caramelo-fuzz READER FOLDER [OPTION...]   adds the reader's samples to the folder, and mutates its files
///     caramelo-fuzz READER FILE [OPTION...]     reads an input that libFuzzer has kept
///     caramelo-fuzz                             lists the readers
private enum Fuzzer {
    private static let readers: [String: any FuzzedReader] = [
        "json": FuzzedJSON(), "packed": FuzzedPackedBody(), "amqp": FuzzedProperties(), "csv": FuzzedCSV(),
        "list": FuzzedList(), "tariff": FuzzedTariff(), "workbook": FuzzedWorkbook(), "zone": FuzzedZone(),
    ]

    static let reader = CommandLine.arguments.dropFirst().first.flatMap { readers[$0] }

    static func prepare() throws {
        guard let reader, CommandLine.arguments.count > 2 else {
            print(readers.keys.sorted().joined(separator: "\n"))
            exit(CommandLine.arguments.count == 1 ? 0 : 64)
        }
        let corpus = URL(filePath: CommandLine.arguments[2])
        if try corpus.resourceValues(forKeys: [.isDirectoryKey]).isDirectory == true {
            for (number, sample) in try reader.samples().enumerated() {
                try Data(sample).write(to: corpus.appending(path: "sample-\(number)"))
            }
        }
    }
}

/// The program's `main` is libFuzzer's, which calls this function before it reads the arguments.
@_cdecl("LLVMFuzzerInitialize")
public func initialize(
    _ count: UnsafeMutablePointer<Int32>, _ arguments: UnsafeMutablePointer<UnsafeMutablePointer<UnsafePointer<CChar>?>>
) -> Int32 {
    do { try Fuzzer.prepare() } catch { fatalError("\(error)") }
    // Removes the reader's name.
    arguments.pointee[1] = arguments.pointee[0]
    count.pointee -= 1
    arguments.pointee += 1
    return 0
}

/// Reads one input.
@_cdecl("LLVMFuzzerTestOneInput")
public func testOneInput(_ start: UnsafePointer<UInt8>?, _ count: Int) -> Int32 {
    // A reader may refuse any input.
    try? Fuzzer.reader?.read(Array(UnsafeBufferPointer(start: start, count: count)))
    return 0
}
