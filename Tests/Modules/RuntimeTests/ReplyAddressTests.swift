import CarameloAMQP
import CarameloContract
import CarameloSupport
import Testing

@testable import CarameloRuntime

@Suite("Reply addresses and authors")
struct ReplyAddressTests {
    private struct Logins: KnownLogins {
        func note(_ batch: [Delivery]) {}
        func contains(_ name: String) -> Bool { name == "shop-8" }
    }

    private func message(_ key: String, login: String? = nil, app: String? = nil) -> SampleMessage {
        var sample = SampleMessage(key, "{}")
        sample.message.userID = login
        sample.message.appID = app
        return sample
    }

    private func getsReply(_ sample: SampleMessage, in queue: String, logins: Logins? = nil) -> Bool {
        var sample = sample
        sample.message.replyTo = queue
        let publisher = RouteTable.find(sample.key)?.publisher
        return sample.delivery(from: "q").checkingReplyAddress(publisher: publisher, logins: logins).message.replyTo
            == queue
    }

    @Test("no service sends the reply for an external message to another publisher's queue")
    func others() {
        for route in RouteTable.all where !route.senders.isEmpty {
            let logins = route.queues.contains { $0.hasPrefix("booking-intake.") } ? Logins() : nil
            for key in [route.key] + (route.named == nil ? [] : [route.key + ".shop-7"]) {
                for login in [nil, "shop-7", "operator"] {
                    let sample = message(key, login: login, app: "web")
                    #expect(!getsReply(sample, in: "shop-8.outcomes", logins: logins), "\(key) \(login ?? "")")
                }
                #expect(getsReply(message(key, login: "shop-8"), in: "shop-8.outcomes", logins: logins), "\(key)")
            }
        }
    }

    @Test("an app_id does not override a verified name")
    func claims() {
        #expect(!getsReply(message("query.flights", app: "shop-8"), in: "shop-8.outcomes", logins: Logins()))
        #expect(!getsReply(message("query.report.shop-7", app: "shop-9"), in: "shop-9.outcomes"))
        let copied = message("query.flights", login: "shop-7", app: "shop-9")
        #expect(!getsReply(copied, in: "shop-9.outcomes", logins: Logins()))
    }

    @Test("a program's own queue keeps its replies, even if its name ends in .outcomes")
    func own() {
        for login in [nil, "upstream"] {
            #expect(getsReply(message("booking.request", login: login), in: "orders.outcomes", logins: Logins()))
            #expect(getsReply(message("query.report", login: login, app: "orders"), in: "orders.outcomes"))
        }
        for queue in ["booking.outcomes", "billing.eu.outcomes", "shop-8.replies", "amq.gen-1"] {
            #expect(getsReply(message("query.report.shop-7", login: "shop-7"), in: queue), "\(queue)")
        }
        #expect(getsReply(message("query.report.shop-7"), in: "shop-7.outcomes"))
        for forwarded in [RoutingKey.quoteFared, RoutingKey.customerForgotten] {
            #expect(getsReply(message(forwarded, app: "booking-intake"), in: "shop-8.outcomes"))
        }
    }

    @Test("a retry keeps its login in a header, which a publisher cannot forge")
    func retried() {
        var sample = message("booking.request")
        sample.message.headers[FailureHeader.userID] = .text("shop-8")
        #expect(!getsReply(sample, in: "shop-8.outcomes", logins: Logins()))
        sample.attempts = 1
        #expect(getsReply(sample, in: "shop-8.outcomes", logins: Logins()))
    }

    @Test("an author is marked as unverified unless the name is the login")
    func authors() {
        func received(login: String?, app: String?) -> Received<Int> {
            let delivery = message("destination.set", login: login, app: app).delivery(from: "q")
            return Received(0, delivery, publisher: nil, logins: nil)
        }
        #expect(received(login: "operator", app: "maria").author == "operator")
        #expect(received(login: nil, app: "maria").author == "maria (unverified)")
        #expect(received(login: "maria", app: nil).author(claiming: "maria") == "maria")
        #expect(received(login: "ops", app: nil).author(claiming: "Ana") == "Ana (unverified, login ops)")
        #expect(received(login: nil, app: "Ana").author(claiming: "Ana") == "Ana (unverified)")
    }
}
