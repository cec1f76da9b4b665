import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// Sends queries and commands, and prints their replies.
extension Broker {
    static let waitForPricing = "Under a tariff, the reply waits until the pricing service has set the new prices."

    /// The message after a command's timeout.
    private static func stillWaiting(for key: String) -> String {
        [RoutingKey.flightSchedule, RoutingKey.flightReschedule, RoutingKey.destinationSet].contains(key)
            ? "The command has taken effect, or may still take effect. \(waitForPricing)"
            : "The command may still take effect. A command for a pending booking waits for the booking's outcome."
    }

    /// Sends a query, and prints the reply with `show`, or unchanged with `--json`.
    func ask<Query: Answerable>(_ query: Query, to destination: String? = nil, show: (Query.Reply) -> Void) async throws
    {
        try await askPages({ _ in query }, to: destination, next: { _ in nil }, show: show)
    }

    /// Fetches a list page by page.
    /// - Parameters:
    ///   - query: makes the query for a cursor; the first page has the cursor nil.
    ///   - destination: see ``sendAndPrint(_:to:by:)``.
    ///   - next: returns the cursor of the next page; nil after the last one.
    ///   - show: prints a page; not called with `--json`.
    func askPages<Query: Answerable>(
        _ query: (String?) -> Query, to destination: String? = nil, next: (Query.Reply) -> String?,
        isEmpty: (Query.Reply) -> Bool = { _ in false }, show: (Query.Reply) -> Void
    ) async throws {
        try checkScope(of: Query.routingKey)
        try await connected { client throws(ClientError) in
            var after: String?
            var pages = JSONPages()
            repeat {
                let answer = try await sendAndPrint(query(after), to: destination, by: client) { reply, body in
                    pages.print(body, isEmpty: isEmpty(reply), isLast: next(reply) == nil)
                }
                guard case .answered(let value) = answer else { return ExitCode(1) }
                if !json { show(value) }
                after = next(value)
            } while after != nil
            return .success
        }
    }

    /// Sends a query or a command. With `--json` it prints the reply; otherwise it prints only a refusal or the reply's
    /// remarks.
    /// - Parameters:
    ///   - destination: the destination in the message. If it is unknown, a similar name is suggested.
    ///   - printJSON: prints a reply that is no refusal.
    func sendAndPrint<Query: Answerable>(
        _ query: Query, to destination: String? = nil, by client: BookingClient,
        printJSON: (Query.Reply, [UInt8]) -> Void = { Output.standard.line($1) }
    ) async throws(ClientError) -> Answer<Query.Reply> {
        let isCommand = Query.Reply.self == CommandReply.self
        let body: [UInt8]
        do throws(ClientError) {
            body = try await send(
                Query.routingKey, JSON.encode(query), by: client, timeout: isCommand ? options.commandTimeout : timeout)
        } catch {
            if isCommand, case .noAnswer = error { Output.error.line(Self.stillWaiting(for: Query.routingKey)) }
            throw error
        }
        if json, case .answered(let reply)? = try? Answer<Query.Reply>(body) {
            printJSON(reply, body)
            return .answered(reply)
        }
        if json { Output.standard.line(body) }
        let answer = try Answer<Query.Reply>(body)
        if json { return answer }
        switch answer {
        case .answered(let value):
            (value as? CommandReply)?.remarks.forEach { Output.error.line($0) }
            if value is any ShownInLocalUnits { await queries(on: client).fetchInstallation() }
        case .failed(let reply):
            explain(reply)
            if let destination, reply.code == .unknownDestination || reply.code == .notFound {
                await suggestDestination(for: destination, by: client)
            }
        }
        return answer
    }

    /// Sends a query for data that a command needs, without printing the reply.
    /// - Returns: nil if the query is refused, for example because nothing has that name or the name is invalid.
    func fetch<Query: Answerable>(_ query: Query) async throws -> Query.Reply? {
        try await withClient { client throws(ClientError) -> Query.Reply? in
            guard case .answered(let reply) = try await client.ask(query, timeout: timeout) else { return nil }
            if !json, reply is any ShownInLocalUnits { await queries(on: client).fetchInstallation() }
            return reply
        }
    }

    /// Sends a command, and calls `done` when it has taken effect.
    func command(_ command: some Answerable<CommandReply>, done: () -> Void) async throws {
        try await execute(command) { _ in done() }
    }

    /// Sends a command. If it takes effect, calls `report` to print the result, and lists the trips that the command
    /// has broken.
    /// - Parameter advice: a line to print after a refusal, by the refusal's code.
    func execute<Command: Answerable<CommandReply>>(
        _ command: Command, to destination: String? = nil, advice: [CommandReply.Code: String] = [:],
        report: (QueryClient) async -> Void
    ) async throws {
        try checkScope(of: Command.routingKey)
        try await connected { client throws(ClientError) in
            let answer = try await sendAndPrint(command, to: destination, by: client)
            if case .failed(let refusal) = answer, let line = refusal.code.flatMap({ advice[$0] }) {
                Output.error.line(line)
            }
            guard case .answered(let reply) = answer else { return ExitCode(1) }
            if json { return .success }
            if reply.superseded == true {
                Output.standard.line("Nothing has changed: the stored revision is the same or newer.")
            } else {
                await report(queries(on: client))
                BrokenTripList([reply]).write()
            }
            return .success
        }
    }

    /// Prints a refusal that the command has found itself, as it would print that of a service.
    /// - Returns: status 1.
    func refuse(_ reply: CommandReply) -> ExitCode {
        if json { Output.standard.line(JSON.encode(reply)) } else { explain(reply) }
        return ExitCode(1)
    }

    /// Prints the reason for a refusal, and each invalid field.
    func explain(_ reply: CommandReply) {
        // The detail is a whole sentence in the language of the question.
        if reply.code == .notUnderstood, let detail = reply.detail { return Output.error.line(detail.printable) }
        Output.error.line(Output.error.styled("✘ ", .red) + reply.reason + ".")
        for problem in reply.problems ?? [] {
            Output.error.line("  \(problem.field.printable) \(problem.problem.printable)")
        }
    }
}
