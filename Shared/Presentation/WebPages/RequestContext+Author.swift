import CarameloRuntime

extension RequestContext {
    /// The maximum number of code points in a name, so that the suffix `(unverified)` still fits into a field of 100.
    private static let maxNameLength = 85

    /// The ``author`` as it is stored. The name is marked as unverified unless a trusted proxy has supplied it, because
    /// anybody with the admin token can give any name, at the login or in the field `by`.
    package var recordedAuthor: String? {
        guard let author, !author.isEmpty else { return author }
        let isFromProxy = visitor.name != nil && visitor.formToken == nil
        return isFromProxy ? author : AuthorName.unverified(String(author.unicodeScalars.prefix(Self.maxNameLength)))
    }
}
