import CarameloContract
import Metrics

/// Counts the fields of commands and queries that were ignored, such as misspelled fields.
package enum IgnoredFields {
    /// Counts the ignored fields of one message. Senders can choose any field name, so a name becomes a label value
    /// only if another of our messages has that field. All other names are counted as `other`.
    /// - Parameter key: the route's key, without a publisher's name.
    package static func count(_ names: [String], in key: String) {
        for (field, count) in countsByLabel(names) {
            Counter(label: "caramelo.ignored.fields", dimensions: [("routing_key", key), ("field", field)])
                .increment(by: count)
        }
    }

    static func countsByLabel(_ names: [String]) -> [String: Int] {
        Dictionary(grouping: names) { UnknownFields.ofOtherMessages.contains($0) ? $0 : "other" }.mapValues(\.count)
    }
}

extension Disposition {
    /// The same disposition, with the field `ignored` added to a command's reply `{"ok": true}` or to a query's reply.
    /// These replies have many Swift types, so their encoded JSON is edited.
    func ignoring(_ names: [String], in kind: Route.Kind) -> Disposition {
        guard !names.isEmpty, case .done(let messages, let replies) = self else { return self }
        return .done(messages, replies: replies.map { $0.ignoring(names, isQueryReply: kind == .query) })
    }
}

extension Reply {
    fileprivate func ignoring(_ names: [String], isQueryReply: Bool) -> Reply {
        guard let object = try? JSON.object(body, limit: .max), object["ok"]?.bool ?? isQueryReply,
            var draft = try? JSON.Draft(body)
        else { return self }
        let earlier = object["ignored"]?.array?.compactMap(\.string) ?? []
        draft.set("ignored", to: JSON.encode(UnknownFields.listed(earlier + names)))
        let edited = draft.body
        // The list is left out if it would make the reply exceed the maximum size, so that the reply stays readable.
        if edited.count > Contract.maximumBodySize, body.count <= Contract.maximumBodySize { return self }
        return Reply(to: address, correlationID: correlationID, traceparent: traceparent, type: type, body: edited)
    }
}
