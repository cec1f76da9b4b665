import CarameloContract
import CarameloRuntime

/// A command of the inbox: unpacked, valid, and with a vetted sender and `reply_to`.
enum InboxCommand: Sendable {
    case cancel(Received<BookingCancel>)
    case cancelGroup(Received<GroupCancel>)
    case change(Received<BookingChange>)
    case comment(Received<BookingComment>)
    case setDestination(Received<DestinationSet>)
    case schedule(Received<FlightSchedule>)
    case cancelFlight(Received<FlightCancel>)
    case forget(Received<CustomerForget>)
    /// A command of a later release.
    case unknown(Delivery, Subject?)
    /// It can't be read, or is invalid.
    case refused(Verdict)
    /// It keeps ending the process, and is not read again.
    case poison

    private typealias Reader = @Sendable (Delivery, _ publisher: String?, Logins) -> InboxCommand

    private static let readers = Dictionary(uniqueKeysWithValues: [
        reader(\.bookingCancel) { .cancel($0) },
        reader(\.bookingGroupCancel) { .cancelGroup($0) },
        reader(\.bookingChange) { .change($0) },
        reader(\.bookingComment) { .comment($0) },
        reader(\.destinationSet) { .setDestination($0) },
        reader(\.flightSchedule) { .schedule($0) },
        reader(\.flightCancel) { .cancelFlight($0) },
        reader(\.customerForget) { .forget($0) },
    ])

    /// The keys of its routes.
    static let keys = Set(readers.keys)

    init(_ delivery: Delivery, logins: Logins) {
        guard let (route, publisher) = RouteTable.find(delivery.routingKey), let read = Self.readers[route.key] else {
            // A row with damaged properties has no routing key.
            self =
                delivery.routingKey.isEmpty
                ? .refused(.unknown(delivery))
                : .unknown(
                    delivery.vetted(publisher: nil, logins: logins), Subject(ofUnknownCommand: delivery.unpackedBody))
            return
        }
        self = read(delivery, publisher, logins)
    }

    private static func reader<Message>(
        _ path: KeyPath<RouteTable, TypedRoute<Message>>, _ wrap: @escaping @Sendable (Received<Message>) -> Self
    ) -> (String, Reader) {
        let route = RouteTable.routes[keyPath: path]
        let read: Reader = { delivery, publisher, logins in
            switch route.receive(delivery, publisher: publisher, logins: logins) {
            case .valid(let received): wrap(received)
            case .refused(let verdict): .refused(verdict)
            }
        }
        return (route.route.key, read)
    }

    /// What it is about; `nil` if it is refused.
    var subject: Subject? {
        switch self {
        case .cancel(let command): .booking(command.message.requestID)
        case .cancelGroup(let command): .group(command.message.groupID)
        case .change(let command): .booking(command.message.requestID)
        case .comment(let command): .booking(command.message.requestID)
        case .setDestination(let command): .destination(command.message.destination)
        case .schedule(let command): .flight(command.message.flightID)
        case .cancelFlight: .flightCancellations
        case .forget: .erasures
        case .unknown(_, let subject): subject
        case .refused, .poison: nil
        }
    }

    /// The further subjects whose later commands wait for it; at most two.
    var affects: [Subject] {
        switch self {
        case .cancelFlight(let command):
            [command.message.flightID, command.message.moveTo].compactMap(\.self).map(Subject.seats)
        case .forget(let command): [.person(email: command.message.email)]
        default: []
        }
    }

    /// The message with its vetted `reply_to`; `nil` if it is refused.
    var delivery: Delivery? {
        switch self {
        case .cancel(let command): command.delivery
        case .cancelGroup(let command): command.delivery
        case .change(let command): command.delivery
        case .comment(let command): command.delivery
        case .setDestination(let command): command.delivery
        case .schedule(let command): command.delivery
        case .cancelFlight(let command): command.delivery
        case .forget(let command): command.delivery
        case .unknown(let delivery, _): delivery
        case .refused, .poison: nil
        }
    }
}
