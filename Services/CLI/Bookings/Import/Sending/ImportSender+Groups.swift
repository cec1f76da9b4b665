import CarameloClient
import CarameloContract

extension ImportSender {
    /// Sends the rows of a group, which is booked all or nothing.
    ///
    /// The outcomes arrive as events, as for single rows. The reply is used only if it is a refusal.
    func sendGroup(_ rows: [ImportRow]) async -> Result<Void, ImportFailure> {
        await state.send(rows)
        if rows.allSatisfy(\.isStored) { return .success(await state.confirm(rows)) }
        do throws(ClientError) {
            let name = rows[0].groupID ?? ""
            // If the group's name is a valid id, it becomes the group id, so that users can cancel the group by that
            // name.
            let isID = name.utf8.count <= 64 && name.utf8.allSatisfy(Contract.isOfID)
            let refusal = try await request(rows, as: isID && !isRetry ? name : Self.ownID(of: rows))
            if let refusal, refusal.code == .requestIDReused {
                try await resolve(rows, refusal)
            } else {
                await finish(rows, refusal)
            }
            return .success(())
        } catch {
            return .failure(ImportFailure(error))
        }
    }

    /// Handles a group that was refused for a reused id: either another list has used the group's name, or some of its
    /// rows were sent before.
    private func resolve(_ rows: [ImportRow], _ refusal: CommandReply) async throws(ClientError) {
        var chains: [RequestChain] = []
        for row in rows { chains.append(try await RequestChain(from: row.request.requestID, client, timeout: timeout)) }
        // If an earlier import has sent all rows, only their outcomes need to be queried.
        guard chains.contains(where: \.isUnknown) else { return await state.confirm(rows) }
        guard chains.allSatisfy({ $0.isUnknown || $0.isRejected }) else {
            return await state.refuse(rows, refusal, because: "only a part of its group was booked earlier")
        }
        // The group is new, or it was rejected and has been corrected.
        let again = zip(rows, chains).map { $1.isUnknown ? $0 : $0.renamed($1.nextID) }
        await state.replace(rows, by: again)
        await finish(again, try await request(again, as: Self.ownID(of: again)))
    }

    /// - Returns: the refusal; nil if the group is stored.
    private func request(_ rows: [ImportRow], as id: String) async throws(ClientError) -> CommandReply? {
        let group = ImportGroup(groupID: id, requests: rows.map(\.request))
        let replyBody = try await client.requestGroup(JSON.encode(group), timeout: timeout)
        return if case .failed(let reply) = try Answer<GroupAnswer>(replyBody) { reply } else { nil }
    }

    private func finish(_ rows: [ImportRow], _ refusal: CommandReply?) async {
        if let refusal { await state.refuse(rows, refusal) } else { await state.confirm(rows) }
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
