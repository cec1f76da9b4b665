import CarameloClient
import CarameloContract

extension ImportSender {
    /// Sends the rows of a group, which is booked all or nothing.
    ///
    /// The outcomes arrive as events, as for single rows. The reply is used only if it is a refusal.
    func sendGroup(_ rows: [ImportRow]) async -> Result<Void, ImportFailure> {
        await state.send(rows)
        // If the group's name is a valid id, it becomes the group id, so that users can cancel the group by that name.
        // Another list, or an earlier request of this group, may have used the name.
        let name = rows[0].groupID ?? ""
        let isID = name.utf8.count <= 64 && name.utf8.allSatisfy(Contract.isOfID)
        do throws(ClientError) {
            var refusal = try await request(rows, as: isID ? name : Self.ownID(of: rows))
            if isID, refusal?.code == .requestIDReused { refusal = try await request(rows, as: Self.ownID(of: rows)) }
            if let refusal { await state.refuse(rows, refusal) } else { await state.confirm(rows) }
            return .success(())
        } catch {
            return .failure(ImportFailure(error))
        }
    }

    /// - Returns: the refusal; nil if the group is stored.
    private func request(_ rows: [ImportRow], as id: String) async throws(ClientError) -> CommandReply? {
        let group = ImportGroup(groupID: id, requests: rows.map(\.request))
        let replyBody = try await client.requestGroup(JSON.encode(group), timeout: timeout)
        return if case .failed(let reply) = try Answer<GroupAnswer>(replyBody) { reply } else { nil }
    }

    /// Derives a unique group id from the ids of the group's requests.
    private static func ownID(of rows: [ImportRow]) -> String {
        var hash = ImportHash()
        for row in rows { hash.add(row.request.requestID) }
        return "group-" + hash.digits
    }
}

private struct ImportGroup: Encodable {
    let groupID: String
    let requests: [BookingRequest]

    enum CodingKeys: String, CodingKey {
        case groupID = "group_id"
        case requests
    }
}
