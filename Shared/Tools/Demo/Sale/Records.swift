import FoundationEssentials

/// The files that record the customers' payments and received mails. ``SaleCheck`` compares the system with them.
struct Records {
    /// The payment for one seat.
    struct Payment: Codable {
        let requestID, email, flightID: String
        let amount: Int
        /// Whether an exchange has credited the amount.
        var isCredited = false
    }

    /// A mail as `.dev/mailbox` has received and decoded it.
    struct Mail: Decodable {
        let id, to, subject, text: String
        let attachments: [String]

        var isExchange: Bool { text.contains("Your trip is changed") }
        var isConfirmation: Bool { subject.contains("confirmed") && !isExchange }
    }

    let folder: String

    private var paymentsFile: URL { URL(filePath: folder + "/payments.json") }

    func payments() throws -> [Payment] {
        try JSONDecoder().decode([Payment].self, from: Data(contentsOf: paymentsFile))
    }

    func save(_ payments: [Payment]) throws { try JSONEncoder().encode(payments).write(to: paymentsFile) }

    /// Waits for the first matching mail to an address.
    func mail(to address: String, where isWanted: (Mail) -> Bool) async throws -> Mail {
        let end = ContinuousClock.now + Sale.timeout
        while ContinuousClock.now < end {
            if let mail = try mails().first(where: { $0.to == address && isWanted($0) }) { return mail }
            try await Task.sleep(for: .milliseconds(100))
        }
        throw SaleFailure("the mail to \(address) did not arrive")
    }

    /// Returns the mails received so far. Delivery is at least once, so duplicates are removed.
    func mails() throws -> [Mail] {
        let index = try Data(contentsOf: URL(filePath: folder + "/mails/index.jsonl"))
        // The last line is empty, or is still being written.
        let lines = index.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).dropLast()
        var ids: Set<String> = []
        return try lines.map { try JSONDecoder().decode(Mail.self, from: Data($0)) }.filter {
            ids.insert($0.id).inserted
        }
    }
}
