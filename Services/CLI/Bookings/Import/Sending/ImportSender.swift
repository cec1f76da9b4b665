import CarameloClient
import CarameloContract

/// Publishes rows, several batches at a time, within the rate limit.
struct ImportSender {
    typealias Batches = TaskGroup<Result<Void, ImportFailure>>

    /// At most four batches of 500 are in flight, so a killed import leaves few rows in doubt.
    private static let batchSize = 500
    /// Each past sale awaits its reply in a task of its own, which takes much more memory than a published row.
    private static let historyBatchSize = 100
    private static let maxBatchesInFlight = 4

    let client: BookingClient
    let state: ImportState
    /// How long to wait for the broker's confirms, and for the next outcome.
    let timeout: Duration
    /// The maximum rows per second; nil for no limit.
    let rate: Int?
    /// Whether the rows are bookings that another system has confirmed.
    let isHistory: Bool
    /// The rows of the current group. They are sent once a row of another group arrives, or at the end.
    private var currentGroup: [ImportRow] = []
    private var start = ContinuousClock.now
    private var count = 0
    private var inFlight = 0

    init(client: BookingClient, state: ImportState, timeout: Duration, rate: Int?, isHistory: Bool) {
        self.client = client
        self.state = state
        self.timeout = timeout
        self.rate = rate
        self.isHistory = isHistory
    }

    /// Sends rows. The last batches may still be in flight when it returns: see ``finish(in:)``.
    mutating func send(_ rows: [ImportRow], in group: inout Batches) async throws(ImportFailure) {
        for row in rows where row.isSentInGroup {
            if currentGroup.first?.isInGroup(of: row) != true { try await sendCurrentGroup(in: &group) }
            currentGroup.append(row)
        }
        try await sendSingly(rows.filter { !$0.isSentInGroup }, in: &group)
    }

    private mutating func sendCurrentGroup(in group: inout Batches) async throws(ImportFailure) {
        let rows = currentGroup
        currentGroup = []
        if rows.count < 2 { return try await sendSingly(rows, in: &group) }
        try await waitForCapacity(in: &group)
        count += rows.count
        inFlight += 1
        group.addTask { [self] in await sendGroup(rows) }
    }

    /// Sends rows that belong to no group, in batches.
    private mutating func sendSingly(_ rows: [ImportRow], in group: inout Batches) async throws(ImportFailure) {
        // Under a rate limit, ten batches per second spread the rows evenly.
        let size = min(isHistory ? Self.historyBatchSize : Self.batchSize, max(1, (rate ?? .max) / 10))
        var rest = rows[...]
        while !rest.isEmpty {
            let batch = Array(rest.prefix(size))
            rest = rest.dropFirst(size)
            try await waitForCapacity(in: &group)
            count += batch.count
            inFlight += 1
            if isHistory {
                group.addTask { [self] in await record(batch) }
                continue
            }
            await state.send(batch)
            group.addTask { [client, state, timeout] in
                let messages = batch.filter { $0.pendingSince == nil }.map { row in
                    ClientMessage(
                        RoutingKey.bookingRequest, JSON.encode(row.request), messageID: row.request.requestID)
                }
                do throws(ClientError) {
                    try await client.publish(messages, timeout: timeout)
                } catch {
                    return .failure(ImportFailure(error))
                }
                await state.confirm(batch)
                return .success(())
            }
        }
    }

    /// Waits until the broker has confirmed everything.
    mutating func finish(in group: inout Batches) async throws(ImportFailure) {
        try await sendCurrentGroup(in: &group)
        while inFlight > 0 { try await finishOne(in: &group) }
    }

    /// Waits until the rate limit, the batches in flight and the pending outcomes allow another batch.
    private mutating func waitForCapacity(in group: inout Batches) async throws(ImportFailure) {
        while inFlight >= Self.maxBatchesInFlight { try await finishOne(in: &group) }
        while await state.isFull {
            try await Self.sleep(.milliseconds(10))
            await state.giveUpIfStalled(timeout)
        }
        guard let rate else { return }
        let due = start + .seconds(1) * Double(count) / Double(rate)
        // After a pause, continue at the same rate instead of catching up.
        if due + .seconds(1) < .now {
            start = .now
            count = 0
        }
        try await Self.sleep(due - .now)
    }

    private mutating func finishOne(in group: inout Batches) async throws(ImportFailure) {
        guard let result = await group.next() else { return }
        inFlight -= 1
        try result.get()
    }

    private static func sleep(_ time: Duration) async throws(ImportFailure) {
        do { try await Task.sleep(for: max(.zero, time)) } catch { throw ImportFailure(ClientError.closed) }
    }
}

extension ImportRow {
    /// A member that is already pending is only awaited.
    fileprivate var isSentInGroup: Bool { groupID != nil && pendingSince == nil }
}
