import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// `publisher.set`: changes the terms that the command contains.
struct PublisherSetCommand: OrderedCommand {
    static let route = RouteTable.routes.publisherSet
    let received: Received<PublisherSet>

    private var subject: Subject { .publisher(message.publisher) }

    var accessSet: AccessSet { AccessSet(writes: [subject], seats: .untouched) }

    var edits: [Edit] { [wholeEdit(of: subject.key, fields: message.changedFields)] }

    func execute(in work: inout UnitOfWork, on connection: isolated PostgresConnection) throws(PostgresError)
        -> Execution
    {
        if let reply = work.editLog[subject.key].replyToCopy { return .reply(reply) }
        let name = message.publisher
        let stored = try PublisherRows.read(connection.run("\(PublisherRows.select([name])) FOR UPDATE"))[name]
        let terms: PublisherTerms
        do { terms = try (stored ?? PublisherTerms()).applying(message) } catch { return .reply(error) }
        PublisherRows.store(terms, of: name, on: connection)
        return .reply(.done)
    }
}
