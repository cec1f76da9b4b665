import CarameloAMQP
import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// `booking.resend`: asks notifier to mail the current state of the booking.
struct BookingResendCommand: OrderedCommand {
    static let route = RouteTable.routes.bookingResend
    let received: Received<BookingResend>

    var accessSet: AccessSet { AccessSet(writes: [.booking(message.requestID)], seats: .untouched) }

    var edits: [Edit] { [wholeEdit(of: message.requestID, fields: ["mail"])] }

    func execute(in work: inout UnitOfWork, on connection: isolated PostgresConnection) -> Execution {
        if let reply = work.editLog[message.requestID].replyToCopy { return .reply(reply) }
        do throws(DecisionError) {
            let booking = try work.state.find(accessSet.writes, for: publisher)[0]
            try work.state.requireAllowed([.resend], on: booking, by: publisher)
            if booking.isRecord { return .reply(.failed(.notConfirmed, "a booking of another system gets no mails")) }
            if booking.email == nil { return .reply(.failed(.notConfirmed, "the booking has no address")) }
            var result = CommandResult(.done)
            result.resent = booking.number
            return .done(result)
        } catch {
            return Execution(error)
        }
    }
}
