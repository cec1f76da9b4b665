import CarameloContract
import CarameloRuntime
import Foundation

/// Adapts the chart's definitions.json and permissions.json to a test's vhost, and adds the users.
struct BrokerUsers: Sendable {
    let all: [String]
    private let vhost: String
    private static let password = "only-for-tests"

    init(vhost: String) throws {
        self.vhost = vhost
        all = try (Self.read()["users"] ?? []).map { "\($0["name"] ?? "")-\(vhost)" }
    }

    /// Appends the vhost to a user name, because all vhosts share one set of users.
    func name(_ user: String) -> String { "\(user)-\(vhost)" }

    /// Replaces the login in a broker URL.
    func url(_ url: String, of user: String) -> String {
        url.replacingOccurrences(of: "//guest:guest@", with: "//\(name(user)):\(Self.password)@")
    }

    /// The definitions for the management API.
    /// - Parameter isFast: whether to use the retry queues of `FAST_RETRY=1`.
    func definitions(isFast: Bool) throws -> String {
        var result = try Self.read().mapValues { items in
            items.map { item in adapted(item, isFast ? Self.fastDelays : [:]) }
        }
        result["vhosts"] = [["name": vhost]]
        result["users"] = result["users"]?.map { user in
            ["name": name(user["name"] as? String ?? ""), "password": Self.password, "tags": user["tags"] ?? ""]
        }
        return String(decoding: try JSONSerialization.data(withJSONObject: result), as: UTF8.self)
    }

    private static func read() throws -> [String: [[String: Any]]] {
        var sections = try read("definitions.json").merging(read("permissions.json")) { $1 }
        let names = sections["permissions"]?.compactMap { $0["user"] as? String } ?? []
        sections["users"] = names.map { ["name": $0, "tags": $0 == "monitor" ? "monitoring" : ""] }
        return sections
    }

    private static func read(_ name: String) throws -> [String: [[String: Any]]] {
        let file = projectFile("helm/caramelo/files/\(name)")
        let all = try JSONSerialization.jsonObject(with: Data(contentsOf: file))
        guard let all = all as? [String: [[String: Any]]] else { throw TestFailure("\(file) has another form") }
        return all
    }

    /// The retry delays of `FAST_RETRY=1`, keyed by the names of the corresponding normal retry queues.
    private static let fastDelays = Dictionary(
        uniqueKeysWithValues: zip(RetrySchedule(fast: false).delays.map(\.name), RetrySchedule(fast: true).delays))

    private func adapted(_ item: [String: Any], _ delays: [String: RetrySchedule.Delay]) -> [String: Any] {
        var item = item
        if item["vhost"] != nil { item["vhost"] = vhost }
        if let user = item["user"] as? String { item["user"] = name(user) }
        for key in ["name", "source", "destination"] {
            guard let delay = (item[key] as? String).flatMap({ delays[$0] }) else { continue }
            item[key] = delay.name
            guard var arguments = item["arguments"] as? [String: Any], arguments["x-message-ttl"] != nil else {
                continue
            }
            arguments["x-message-ttl"] = delay.milliseconds
            item["arguments"] = arguments
        }
        return item
    }
}
