import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

/// `bookings flight schedule --file`: compares a timetable with the stored flights, and sends the differences.
struct TimetableRun {
    let options: TimetableOptions
    let isConfirmed: Bool
    let force: Bool
    let broker: Broker

    func run(_ path: String) async throws {
        try broker.checkScope(of: FlightSchedule.routingKey)
        let rows = try await read(path)
        try await broker.connected { client throws(ClientError) in
            var plan = try await compare(rows, client)
            if isConfirmed, !options.movePassengers { plan.rejectMoves() }
            let isApplied = isConfirmed && plan.count(.problem) == 0
            if isApplied { try await apply(&plan, client) }
            if broker.json {
                plan.writeJSON(isApplied: isApplied)
            } else {
                plan.write()
                Output.standard.line(conclusion(plan, isApplied: isApplied))
            }
            return plan.count(.problem) == 0 ? .success : ExitCode(1)
        }
    }

    private func read(_ path: String) async throws -> [TimetableFile.Row] {
        do {
            let file = try ImportFile(path)
            let timetable = try await TimetableFile(file, options)
            file.say(timetable.notes)
            return timetable.rows
        } catch let failure as ImportFailure {
            failure.show(file: path)
            throw ExitCode(failure.status)
        }
    }

    private func compare(_ rows: [TimetableFile.Row], _ client: BookingClient) async throws(ClientError)
        -> TimetablePlan
    {
        guard case .answered(let list) = try await client.ask(DestinationsQuery(), timeout: broker.timeout) else {
            throw .unreadable("the query for the destinations was refused")
        }
        let queries = Set(rows.flatMap(\.possibleIDs)).map { FlightQuery(flightID: $0) }
        var flights: [String: Flight] = [:]
        for answer in try await client.askAll(queries, timeout: broker.timeout) {
            switch answer {
            case .answered(let flight): flights[flight.flightID] = flight
            case .failed(let reply) where reply.code == .notFound || reply.code == .invalidRequest: break
            // Taking this flight for a new flight could move its passengers.
            case .failed(let reply): throw .unreadable(reply.reason)
            }
        }
        return TimetablePlan(
            rows, flights: flights, destinations: list.destinations.map(\.destination), dates: options.dates,
            force: force)
    }

    /// Sends the changes. A row can still be refused if its flight has changed since the comparison.
    private func apply(_ plan: inout TimetablePlan, _ client: BookingClient) async throws(ClientError) {
        let indices = plan.entries.indices.filter { plan.entries[$0].isChange }
        let commands = indices.compactMap { plan.entries[$0].command }
        do throws(ClientError) {
            let answers = try await client.askAll(commands, timeout: broker.options.commandLimit)
            for (index, answer) in zip(indices, answers) {
                switch answer {
                case .answered(let reply): if reply.ignored != nil { plan.entries[index].remarks += reply.remarks }
                case .failed(let reply): plan.entries[index].reject([reply.reason])
                }
            }
        } catch {
            Output.error.line("Some rows may have been applied. Run the command again to apply the remaining rows.")
            throw error
        }
    }

    private func conclusion(_ plan: TimetablePlan, isApplied: Bool) -> String {
        if plan.count(.problem) > 0 {
            return isApplied ? "The rows with problems were refused. The other rows are applied." : "Nothing was sent."
        }
        if !plan.entries.contains(where: \.isChange) { return "There is nothing to change." }
        if isApplied { return "The timetable is applied." }
        let needsOption = !options.movePassengers && plan.entries.contains { $0.movedSeats > 0 }
        return "Nothing has happened yet: add --yes\(needsOption ? " and --move-passengers" : "")."
    }
}

extension BookingClient {
    private static let maxUnanswered = 32

    /// Sends messages concurrently, and returns the replies in the order of the messages.
    fileprivate func askAll<Message: Answerable>(
        _ messages: [Message], timeout: Duration
    ) async throws(ClientError) -> [Answer<Message.Reply>] {
        do {
            return try await withThrowingTaskGroup(of: (index: Int, answer: Answer<Message.Reply>).self) { group in
                var answers = [Answer<Message.Reply>?](repeating: nil, count: messages.count)
                for (index, message) in messages.enumerated() {
                    if index >= Self.maxUnanswered, let done = try await group.next() {
                        answers[done.index] = done.answer
                    }
                    group.addTask { (index, try await self.ask(message, timeout: timeout)) }
                }
                for try await done in group { answers[done.index] = done.answer }
                return answers.compactMap { $0 }
            }
        } catch {
            throw error as? ClientError ?? .closed
        }
    }
}
