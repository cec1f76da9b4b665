import CarameloHTML
import CarameloWebPages

/// Renders an entry of a description list, or nothing if the value is nil.
@HTMLBuilder func fact(_ name: String, _ value: String?) -> HTML {
    if let value {
        tag("div") {
            tag("dt") { name }
            tag("dd") { value }
        }
    }
}

/// Renders a phone number. Only a plain number becomes a link, because the digits of an extension or a remark would
/// dial a wrong number.
func phoneLink(_ phone: String) -> HTML {
    let number = phone.filter { !" -.()".contains($0) }
    let digits = number.dropFirst(number.hasPrefix("+") ? 1 : 0)
    let isPlain = (7...15).contains(digits.count) && digits.allSatisfy { $0.isASCII && $0.isNumber }
    return isPlain ? link(phone, "tel:" + number) : HTML(text: phone)
}
