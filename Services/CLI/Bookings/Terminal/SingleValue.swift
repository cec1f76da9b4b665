import ArgumentParser
import CarameloContract
import CarameloLanguages
import CarameloLocking

/// Returns a `transform` that refuses an option if it is repeated with a different value. Use it for options that
/// select flights, legs or passengers, but accept only one value.
///
/// ArgumentParser keeps the last value of a repeated option. Scripts rely on that to override a setting such as
/// `--timeout`, but a dropped selection would make the command act on less than it was given.
func singleValue() -> @Sendable (String) throws -> String { singleValue(of: String.self) }

/// Like ``singleValue()``, for a value that is not a text.
func singleValue<Value: ExpressibleByArgument>(of type: Value.Type) -> @Sendable (String) throws -> Value {
    // Each parse creates the options anew, and calls the closure for each occurrence.
    let previous = Locked<String?>(nil)
    return { text in
        if let earlier = previous.withLock({ $0 }), earlier != text {
            throw ValidationError("the option takes only one value, and \(earlier.shown) was already given.")
        }
        previous.withLock { $0 = text }
        guard let value = Value(argument: text) else {
            throw ValidationError("use one of \(Value.allValueStrings.joined(separator: ", ")).")
        }
        return value
    }
}
