import CarameloContract

/// What a starting replica has seen of its own database and of the working replicas, and whether that proves a common
/// database.
struct DatabaseEvidence {
    enum Verdict: Equatable {
        case shared
        /// No replica works, or the working replicas give no evidence.
        case unknown
        /// The reply of a working replica that uses another database.
        case differs(from: ServiceHealth)
    }

    private var id: String?
    /// The times of the heartbeats that the own database has had, in the order of their reading.
    private var heartbeats: [Timestamp] = []
    /// The latest reply of each working replica, by its id.
    private var working: [String: ServiceHealth] = [:]
    private var reportedHeartbeats: [Timestamp] = []

    mutating func record(_ own: (id: String, heartbeat: Timestamp?)) {
        id = own.id
        if let heartbeat = own.heartbeat, heartbeat != heartbeats.last { heartbeats.append(heartbeat) }
    }

    mutating func record(_ replies: [ServiceHealth]) {
        for reply in replies where reply.isWorking {
            working[reply.replica?.id ?? ""] = reply
            if let heartbeat = reply.replica?.database?.heartbeat { reportedHeartbeats.append(heartbeat) }
        }
    }

    /// The database is shared if it has a working replica's id, or receives that replica's heartbeats, as a logical
    /// subscriber does. The first heartbeat proves nothing, because a fresh copy has it too.
    ///
    /// A replica of 1.3 reports neither value, so any new heartbeat counts. If its server is slow, the absence of
    /// heartbeats is no evidence.
    var verdict: Verdict {
        let new = heartbeats.dropFirst()
        let replies = working.sorted { $0.key < $1.key }.map(\.value)
        let isShared = replies.contains { reply in reply.replica?.database.map { $0.id == id } ?? !new.isEmpty }
        if isShared || new.contains(where: reportedHeartbeats.contains) { return .shared }
        let other =
            replies.first { $0.replica?.database != nil } ?? replies.first { $0.dependencies.first?.isSlow != true }
        return other.map(Verdict.differs) ?? .unknown
    }
}

extension ServiceHealth {
    fileprivate var isWorking: Bool {
        replica?.isStarting != true && replica?.isStopping != true && dependencies.allSatisfy { $0.problem == nil }
    }
}
