import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloTime

/// Runs one import: reads the file, sends its rows, and waits for their outcomes.
struct ImportRun: Sendable {
    let command: Import
    let state: ImportState
    /// Nil in a dry run.
    private let client: BookingClient?
    private let file: ImportFile
    private let list: InferredList
    private let validator: ImportValidator

    /// Connects to the broker, and determines how the file is read. No row is sent yet.
    init(_ command: Import, _ rules: ListRules) async throws(ImportFailure) {
        self.command = command
        state = ImportState(
            isJSON: command.broker.json, isWaiting: command.isWaiting, retriesRejected: command.rejected)
        file = try ImportFile(command.file, report: rules.options.report)
        client = rules.options.dryRun ? nil : try await Self.connect(command.broker)
        validator = await ImportValidator(command, file, client)
        do throws(ImportFailure) {
            if command.history { try await Self.fetchCurrencyAndZone(for: command, file, by: client) }
            // The summary in JSON names the currency.
            if client == nil, !command.history, command.broker.json {
                _ = await command.broker.fetchInstallationIfReachable()
            }
            list = try await validator.review(rules)
            await state.begin(list)
            if let path = rules.options.report { try await state.openReport(path, of: list) }
        } catch {
            await client?.close()
            throw error
        }
    }

    private static func connect(_ broker: Broker) async throws(ImportFailure) -> BookingClient {
        let client: BookingClient
        let otherLogin: String?
        do throws(ClientError) {
            client = BookingClient(
                addresses: try BrokerAddresses.find(option: broker.options.url), name: Broker.ownName,
                sellingFor: broker.publisher)
            try await client.connect(timeout: broker.options.connectTimeout)
            otherLogin = try await broker.otherLogin(of: client)
        } catch {
            throw ImportFailure(error)
        }
        guard let otherLogin else { return client }
        await client.close()
        throw ImportFailure("this login is the publisher \(otherLogin), not \(broker.name)", status: 64)
    }

    /// Fetches the installation's currency and time zone, which `--history` needs to read past sales. Only a dry run
    /// continues without a reply.
    private static func fetchCurrencyAndZone(for command: Import, _ file: ImportFile, by client: BookingClient?)
        async throws(ImportFailure)
    {
        let installation = Installation.current
        if let client {
            if !installation.isKnown { _ = try? await command.broker.requiredDestinations(by: client) }
            guard installation.isKnown else {
                throw ImportFailure(
                    "booking-intake has not answered, so the currency is unknown. Nothing was sent", status: 2)
            }
        } else if await !command.broker.fetchInstallationIfReachable() {
            let currency = Installation.currency
            file.printNotes([
                "the services have not answered, so amounts are checked as \(currency): set CURRENCY to change this"
            ])
        }
        if Installation.currency != .cop, LocalClock.ofDays == nil {
            throw ImportFailure(LocalClock.unknownZone, status: 78)
        }
        if command.amounts == .pesos, !Installation.currency.isNamed(by: "peso") {
            throw ImportFailure("amounts must be in \(Installation.currency): use --amounts units", status: 64)
        }
    }

    /// Imports the file. The results are in ``state``.
    func work() async -> Result<Void, ImportFailure> {
        var result = Result<Void, ImportFailure>.success(())
        do throws(ImportFailure) {
            if let client {
                try await send(by: client)
            } else {
                try await readRows { rows throws(ImportFailure) in await state.valid(rows) }
            }
        } catch {
            result = .failure(error)
        }
        await client?.close()
        return result
    }

    /// Reads the file, and passes each batch of valid rows to `use`.
    private func readRows(_ use: ([ImportRow]) async throws(ImportFailure) -> Void) async throws(ImportFailure) {
        var checked = try await validator.rows(of: list, isLastPass: true)
        while let items = try await checked.next() {
            await state.recordProgress(checked.fractionRead)
            try await use(await state.take(items))
        }
    }

    private func send(by client: BookingClient) async throws(ImportFailure) {
        var events: OutcomeStream?
        let listens = command.isWaiting && !command.history
        // Subscribe before sending, since each missed outcome costs a query.
        do throws(ClientError) {
            if listens { events = try await client.outcomes(of: command.broker.publisher) { _ in } }
        } catch {
            guard case .refused = error else { throw ImportFailure(error) }
            file.printNotes(["unlike `operator`, this user can't receive outcomes, so they are polled, which is slower"]
            )
        }
        let result = await withTaskGroup { group in
            if listens {
                let outcomes = ImportOutcomes(client: client, state: state, scope: command.broker.scope)
                if let events { group.addTask { await outcomes.listen(events) } }
                group.addTask { await outcomes.lookUp() }
            }
            let result = await publish(by: client)
            if case .success = result { await awaitOutcomes() }
            group.cancelAll()
            return result
        }
        try result.get()
    }

    private func publish(by client: BookingClient) async -> Result<Void, ImportFailure> {
        let timeout = command.broker.timeout
        return await withTaskGroup { group in
            var sender = ImportSender(
                client: client, state: state, timeout: timeout, rate: command.rate, isHistory: command.history)
            do throws(ImportFailure) {
                try await readRows { rows throws(ImportFailure) in
                    try await sender.send(rows, in: &group)
                }
                try await sender.finish(in: &group)
                return .success(())
            } catch {
                group.cancelAll()
                return .failure(error)
            }
        }
    }

    /// Waits for the remaining outcomes, until none has arrived within the timeout.
    private func awaitOutcomes() async {
        while await !state.isEmpty, await state.lastProgress + command.broker.timeout > .now {
            guard (try? await Task.sleep(for: .milliseconds(20))) != nil else { return }
        }
        await state.giveUp()
    }
}
