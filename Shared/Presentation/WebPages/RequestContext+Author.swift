import CarameloRuntime

extension RequestContext {
    /// The most code points of a name that leave room for the mark in a field of 100.
    private static let maxNameLength = 85

    /// The ``author`` as records have it. Only a trusted proxy verifies a name. Whoever has the admin token can give
    /// any name, at the login or in the field `by`.
    package var recordedAuthor: String? {
        guard let author, !author.isEmpty else { return author }
        let isFromProxy = visitor.name != nil && visitor.formToken == nil
        return isFromProxy ? author : AuthorName.unverified(String(author.unicodeScalars.prefix(Self.maxNameLength)))
    }
}
