import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Foundation
import Testing

@testable import CarameloDeadLetter

@Suite("Unpacking message bodies")
struct UnpackingTests {
    private let request = Array(#"{"request_id":"r-1"}"#.utf8)

    /// Compresses bytes with Python's zlib. `wbits` is 31 for gzip, 15 for deflate, and -15 for raw deflate.
    private func compressed(_ bytes: [UInt8], _ wbits: Int, times: Int = 1) throws -> [UInt8] {
        let program = """
            import base64, sys, zlib
            packer = zlib.compressobj(9, zlib.DEFLATED, \(wbits))
            data = base64.b64decode(sys.stdin.read()) * \(times)
            print(base64.b64encode(packer.compress(data) + packer.flush()).decode(), end="")
            """
        let (_, input, output) = try ChildProgram.withPipes(["/usr/bin/python3", "-c", program])
        try input.write(contentsOf: Data(Base64.encode(bytes).utf8))
        try input.close()
        let data = try output.readToEnd() ?? Data()
        return try #require(Base64.decode(String(decoding: data, as: UTF8.self)))
    }

    @Test("works for gzip, deflate and deflate without its header", arguments: [31, 15, -15])
    func compressions(wbits: Int) throws {
        let packed = try compressed(request, wbits)
        #expect(try Unpacking.unpack(packed) == request)
        let within = Array(#"{"specversion":"1.0","type":"t","data_base64":"\#(Base64.encode(packed))"}"#.utf8)
        #expect(try Unpacking.unpack(within) == request)
        if wbits > 0 {
            #expect(throws: Unpacking.Failure.self) { try Unpacking.unpack(Array(packed.dropLast(9))) }
        }
    }

    @Test("refuses data that decompresses to more than the maximum body size")
    func bomb() throws {
        let largest = [UInt8](repeating: 0x20, count: Contract.maximumBodySize - request.count) + request
        #expect(try Unpacking.unpack(compressed(largest, 31)) == largest)
        let zeros = try compressed([0x20], 31, times: 20 << 20)
        #expect(throws: Unpacking.Failure.self) { try Unpacking.unpack(zeros) }
    }

    @Test("leaves unpacked bodies unchanged", arguments: ["{}", "text", "", "[1]"])
    func others(text: String) throws { #expect(try Unpacking.unpack(Array(text.utf8)) == Array(text.utf8)) }
}

@Suite("jq programs", .enabled(if: JQ.path != nil, "jq is not installed"))
struct JQTests {
    private func run(_ program: String, _ texts: String...) async throws -> [String] {
        try await JQ.$idleTimeout.withValue(.hang) { try await JQ.run(program, on: texts) }.map { result in
            switch result {
            case .success(let bytes): String(decoding: bytes, as: UTF8.self)
            case .failure(let failure): "✘ \(failure)"
            }
        }
    }

    @Test("produce one result per letter, and an error for one letter does not affect the others")
    func results() async throws {
        #expect(
            try await run(".a += 1 # a comment", #"{"b":"ñ","a":1}"#, #"{"a":2}"#) == [
                #"{"b":"ñ","a":2}"#, #"{"a":3}"#,
            ])
        let mixed = try await run(".a | ascii_downcase", #"{"a":"X"}"#, #"{"a":1}"#, "no JSON", #"{"a":"Y"}"#)
        #expect([mixed[0], mixed[3]] == [#""x""#, #""y""#] && mixed[1].hasPrefix("✘") && mixed[2].hasPrefix("✘"))
        #expect(try await run("def f: .a; f, f", #"{"a":1}"#)[0].contains("not several"))
        #expect(try await run("empty", "{}", "{}")[1].contains("not none"))
        #expect(
            try await run("if .a then halt else . end", "{}", #"{"a":1}"#, "{}")[1...].allSatisfy {
                $0.contains("ended")
            })
        // A program can't read the following letters.
        #expect(try await run("input", "{}", "{}").allSatisfy { $0.hasPrefix("✘") })
    }

    @Test(
        "are refused if they can't be parsed",
        arguments: [".a +", "import \"a\" as a; .", "include \"a\"; ."])
    func refused(program: String) async throws {
        await #expect(throws: JQ.Failure.self) { try await run(program, "{}") }
    }

    @Test("with a syntax error are refused even if the letters don't fit into a pipe")
    func unreadInput() async throws {
        // Twice the size of a pipe. jq writes `debug` byte by byte, so much more could reach its time limit.
        let large = "\"" + String(repeating: "x", count: 1 << 17) + "\""
        await #expect(throws: JQ.Failure.self) { try await run(".a +", large) }
        #expect(try await run("debug", large) == [large])
    }

    @Test("see nothing of the service's environment")
    func environment() async throws {
        try #require(ProcessInfo.processInfo.environment["PATH"] != nil)
        let seen = try await run("[$ENV, env]", "{}")[0]
        #expect(seen.contains("/nonexistent") && !seen.contains("PATH"), "\(seen)")
    }

    @Test(
        "are terminated at the time, memory and output limits",
        arguments: ["def f: f; f", "[range(1e9)]", "\"x\" * 9000000"])
    func expensiveLimits(program: String) async throws {
        let result = try? await run(program, "{}")
        #expect(result?[0].hasPrefix("✘") ?? true)
    }
}

@Suite("Headers as JSON")
struct HeaderJSONTests {
    private func read(_ json: String) throws -> AMQPTable { HeaderJSON.table(try #require(JSON.value(json))) }

    @Test("survive a round trip")
    func same() throws {
        let table: AMQPTable = [
            "bool": .bool(true), "int": .int(.min), "double": .double(0.5), "text": .text("ñ\""),
            "bytes": .bytes([0xff]),
            "time": .timestamp(7), "decimal": .decimal(scale: 2, value: 314), "void": .void,
            "table": .table(["a": .array([.int(1), .table([:]), .array([])])]),
        ]
        #expect(try read(String(decoding: JSON.encode(table.mapValues(HeaderJSON.init)), as: UTF8.self)) == table)
    }

    @Test(
        "are parsed in linear time, even if they are deeply nested")
    func hostile() throws {
        /// Measures this thread's CPU time, which concurrent tests do not affect.
        func work(_ json: String, _ check: (AMQPTable) -> Bool) throws -> Double {
            func now() -> Double {
                var time = timespec()
                clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
                return Double(time.tv_sec) + Double(time.tv_nsec) / 1e9
            }
            let start = now()
            #expect(check(try read(json)))
            return now() - start
        }
        func deep(_ depth: Int) throws -> Double {
            let nested =
                String(repeating: #"{"table":{"a":"#, count: depth) + "1" + String(repeating: "}}", count: depth)
            return try work(#"{"h":\#(nested)}"#) { if case .table = $0["h"] { true } else { false } }
        }
        func wide(_ count: Int) throws -> Double {
            try work("{" + (0..<count).map { #""h\#($0)":1"# }.joined(separator: ",") + "}") { $0.count == count }
        }
        // Eight times the input takes eight times as long. A quadratic algorithm would take 64 times as long.
        #expect(try deep(16_000) < 30 * deep(2_000))
        #expect(try wide(32_000) < 30 * wide(4_000))
    }
}
