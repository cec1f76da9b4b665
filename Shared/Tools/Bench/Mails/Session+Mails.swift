extension Session {
    /// Measures a batch while notifier sends its mails to a local server that replies at once. Afterwards, notifier
    /// only logs again.
    func measureWithMails(_ batch: RequestBatch, on testbed: Testbed) async throws -> Measurement {
        let messages = ScriptMessages(script: batch.script, requests: requests)
        let server = try SlowMailServer(delayMilliseconds: 0) { mail in
            if let index = messages.index(ofMail: mail.id) { batch.recordMail(index) }
        }
        defer { server.stop() }
        try await testbed.restart("notifier", environment: server.notifierSettings)
        // notifier checks and reports each mail within about a second of sending it, and that work must be counted.
        let measurement = try await measure(batch, settlingFor: .seconds(2))
        try await testbed.restart("notifier")
        return measurement
    }
}
