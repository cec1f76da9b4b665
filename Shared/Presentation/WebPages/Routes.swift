import CarameloRuntime

/// The pages of a site, by method and path. A path segment `:id` matches any text, which becomes ``RequestContext/id``.
package struct Routes: Sendable {
    /// The permission that a route requires.
    package enum Permission: Sendable {
        case anonymous
        /// For a page that never shows personal data. While no token is configured, it is open on the same machine.
        case noPersonalData
        /// Needs a credential. This is the default, so that a new page is closed.
        case read
        /// Needs a credential, and a form needs an author.
        case change
    }

    package typealias Handler = @Sendable (RequestContext) async throws -> Response

    struct Route: Sendable {
        var methods = Routes.readMethods
        var path = ""
        /// A query parameter without which the route does not match.
        var parameter: String?
        let permission: Permission
        var isDownload = false
        /// Whether the request reads the page, but has its query in the body.
        var isSearch = false
        let handler: Handler
    }

    /// The methods of pages and downloads, whose handlers must change nothing.
    static let readMethods = ["GET", "HEAD"]

    private var all: [Route] = []

    /// Adds a page. A request with the query parameter `file` counts as a download, such as the page's table as CSV.
    /// - Parameter parameter: a query parameter that selects this page instead of a later one with the same path.
    package mutating func get(
        _ path: String, with parameter: String? = nil, _ handler: @escaping Handler, for permission: Permission = .read
    ) {
        all.append(Route(path: path, parameter: parameter, permission: permission, handler: handler))
    }

    /// Adds a download. Without a login, the response is 401 and not a redirect, because a script would follow the
    /// redirect and save the login page.
    package mutating func download(_ path: String, _ handler: @escaping Handler) {
        all.append(Route(path: path, permission: .read, isDownload: true, handler: handler))
    }

    package mutating func post(_ path: String, _ handler: @escaping Handler, for permission: Permission = .change) {
        all.append(Route(methods: ["POST"], path: path, permission: permission, handler: handler))
    }

    /// The route that matches a request, with the value of `:id`; `nil` if there is none.
    func find(_ request: Request) -> (route: Route, id: String)? {
        let query = Form(request.query)
        let isSearch = request.method == "POST" && query[Form.searchParameter] != nil
        var found = matches(request.path).first { route, _ in
            route.methods.contains(isSearch ? "GET" : request.method)
                && route.parameter.map { query[$0] != nil } ?? true
        }
        found?.route.isSearch = isSearch
        if query["file"] != nil { found?.route.isDownload = true }
        return found
    }

    /// The methods that are allowed for a path.
    func methods(at path: String) -> [String] { Set(matches(path).flatMap(\.route.methods)).sorted() }

    private func matches(_ path: String) -> [(route: Route, id: String)] {
        let requested = path.split(separator: "/")
        return all.compactMap { route in
            let parts = route.path.split(separator: "/")
            guard parts.elementsEqual(requested, by: { $0 == $1 || $0 == ":id" }) else { return nil }
            return (route, parts.firstIndex(of: ":id").map { String(requested[$0]) } ?? "")
        }
    }
}
