/// A value for a statement's parameter `$1`, `$2` and so on. All values are sent as text, so the SQL needs a cast
/// wherever the server cannot infer the type (`$1::text[]`, `$2::jsonb`).
package enum PostgresParameter: Sendable, Equatable {
    /// Text, and other types that are written as text: `jsonb`, `timestamptz`, `uuid`, ….
    case text(String?)
    case int(Int?)
    case bool(Bool?)
    /// An array of texts, for `$n::text[]`.
    case texts([String?])
    /// An array of integers, for `$n::int8[]` or a narrower type.
    case ints([Int?])
    /// An array of booleans, for `$n::bool[]`.
    case bools([Bool?])
}

extension PostgresParameter: ExpressibleByStringLiteral, ExpressibleByIntegerLiteral, ExpressibleByBooleanLiteral {
    package init(stringLiteral value: String) { self = .text(value) }
    package init(integerLiteral value: Int) { self = .int(value) }
    package init(booleanLiteral value: Bool) { self = .bool(value) }
}

extension PostgresParameter {
    /// The first element of an array, or null if the array is empty. Use it for a statement that takes a single row. A
    /// scalar value is returned unchanged.
    package var only: PostgresParameter {
        switch self {
        case .text, .int, .bool: self
        case .texts(let values): .text(values.first ?? nil)
        case .ints(let values): .int(values.first ?? nil)
        case .bools(let values): .bool(values.first ?? nil)
        }
    }

    fileprivate var containsNUL: Bool {
        switch self {
        case .text(let value): value?.hasByte { $0 == 0 } ?? false
        case .texts(let values): values.contains { $0?.hasByte { $0 == 0 } ?? false }
        case .int, .bool, .ints, .bools: false
        }
    }
}

extension String {
    /// Equivalent to `utf8.contains(where:)`, but several times as fast.
    fileprivate func hasByte(where isWanted: (UInt8) -> Bool) -> Bool {
        unsafe utf8.withContiguousStorageIfAvailable { unsafe $0.contains(where: isWanted) }
            ?? utf8.contains(where: isWanted)
    }
}

extension CStrings {
    /// Encodes the parameters in PostgreSQL's text format.
    /// - Throws: SQLSTATE 22021 if a value contains U+0000, which would truncate the C string.
    init(_ parameters: [PostgresParameter]) throws(PostgresError) {
        self.init()
        for parameter in parameters {
            if parameter.containsNUL { throw PostgresError(.server(sqlState: "22021"), "a parameter contains U+0000") }
            append(parameter)
        }
    }

    private mutating func append(_ parameter: PostgresParameter) {
        switch parameter {
        case .text(let value): append(value)
        case .int(let value): append(value.map { String($0) })
        case .bool(let value): append(value.map(Self.text))
        case .texts(let values): appendArray(values) { $0.appendQuoted($1) }
        case .ints(let values): appendArray(values) { $0.appendBytes(String($1)) }
        case .bools(let values): appendArray(values) { $0.appendBytes(Self.text($1)) }
        }
    }

    private static func text(_ value: Bool) -> String { value ? "t" : "f" }

    /// Appends an array literal such as `{"a","b \" c",NULL}`.
    private mutating func appendArray<Value>(_ values: [Value?], _ appendValue: (inout CStrings, Value) -> Void) {
        begin()
        append(byte: UInt8(ascii: "{"))
        for (index, value) in values.enumerated() {
            if index > 0 { append(byte: UInt8(ascii: ",")) }
            if let value { appendValue(&self, value) } else { appendBytes("NULL") }
        }
        append(byte: UInt8(ascii: "}"))
        end()
    }

    /// Appends an array element. It is always quoted, so that braces, commas, spaces, empty strings and the word NULL
    /// need no special treatment.
    private mutating func appendQuoted(_ text: String) {
        let mustEscape = { (byte: UInt8) in byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\\") }
        append(byte: UInt8(ascii: "\""))
        if text.hasByte(where: mustEscape) {
            for byte in text.utf8 {
                if mustEscape(byte) { append(byte: UInt8(ascii: "\\")) }
                append(byte: byte)
            }
        } else {
            appendBytes(text)
        }
        append(byte: UInt8(ascii: "\""))
    }
}

/// An array of C strings for one call of a C function, stored in a single buffer.
struct CStrings {
    private var bytes: [UInt8] = []
    /// Where each string starts; `nil` is a null pointer.
    private var starts: [Int?] = []

    init() {}

    init(_ strings: [String?]) {
        for string in strings { append(string) }
    }

    var count: Int { starts.count }

    mutating func append(_ string: String?) {
        guard let string else { return starts.append(nil) }
        begin()
        appendBytes(string)
        end()
    }

    /// Begins a string. Fill it with `appendBytes` and `append(byte:)`, and terminate it with `end()`.
    mutating func begin() { starts.append(bytes.count) }

    mutating func appendBytes(_ string: String) { bytes.append(contentsOf: string.utf8) }

    mutating func append(byte: UInt8) { bytes.append(byte) }

    mutating func end() { bytes.append(0) }

    /// Calls `body` with the array of pointers, which is valid only during the call.
    func withPointers<Result>(_ body: (UnsafePointer<UnsafePointer<CChar>?>?) -> Result) -> Result {
        unsafe bytes.withUnsafeBytes { buffer in
            let base = buffer.baseAddress
            let pointers = unsafe starts.map { start in
                unsafe start.flatMap { unsafe base?.advanced(by: $0).assumingMemoryBound(to: CChar.self) }
            }
            return unsafe pointers.withUnsafeBufferPointer { unsafe body($0.baseAddress) }
        }
    }
}
