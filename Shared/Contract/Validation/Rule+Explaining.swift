extension Rule {
    /// Says why a value breaks the rule. If a serializer has only quoted or wrapped a valid value, the text says so.
    func explanation(of value: JSON.Value) -> String {
        if let advice = advice(value) { return advice }
        let demand = "must be \(expectation)"
        if isQuoted(value) { return demand + ", without quotes" }
        if let (name, contents) = value.wrapped, read(contents) != nil || isQuoted(contents) {
            return demand + ", without the object around \(UnknownFields.reported(name))"
        }
        return demand
    }

    /// Whether the value is a string that contains a valid number, flag or list, as protobuf writes an `int64`.
    private func isQuoted(_ value: JSON.Value) -> Bool {
        guard let contents = value.string.flatMap(JSON.value), contents.string == nil else { return false }
        return read(contents) != nil
    }
}

extension JSON.Value {
    /// The only member of an object besides the type and id that Newtonsoft adds, such as `$values` or Avro's `long`.
    fileprivate var wrapped: (name: String, contents: JSON.Value)? {
        guard let object else { return nil }
        let names = object.names.filter { $0 != "$type" && $0 != "$id" }
        guard names.count == 1, let contents = object[names[0]] else { return nil }
        return (names[0], contents)
    }
}
