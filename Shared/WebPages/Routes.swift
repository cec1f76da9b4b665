import CarameloRuntime

/// The pages of a site, by method and path. A part `:id` of a path stands for any, which becomes ``Visit/id``.
package struct Routes: Sendable {
    /// What a visitor must be allowed to do.
    package enum Need: Sendable { case nothing, read, change }

    package typealias Handler = @Sendable (Visit) async throws -> Response

    private var all: [(method: String, parts: [Substring], need: Need, handler: Handler)] = []

    package mutating func get(_ path: String, _ handler: @escaping Handler, for need: Need = .read) {
        all.append(("GET", path.split(separator: "/"), need, handler))
    }

    package mutating func post(_ path: String, _ handler: @escaping Handler, for need: Need = .change) {
        all.append(("POST", path.split(separator: "/"), need, handler))
    }

    /// The page that a request asks for; `nil` if there is none.
    func find(_ request: Request) -> (need: Need, handler: Handler, id: String)? {
        let parts = request.path.split(separator: "/")
        let page = all.first { page in
            page.method == request.method && page.parts.elementsEqual(parts) { $0 == $1 || $0 == ":id" }
        }
        return page.map { ($0.need, $0.handler, $0.parts.firstIndex(of: ":id").map { String(parts[$0]) } ?? "") }
    }
}
