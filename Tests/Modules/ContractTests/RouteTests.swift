import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("The table of routes")
struct RouteTests {
    @Test("names only queues that are declared, and sends queries only where they expire")
    func queues() {
        let topology = Topology(retrySchedule: RetrySchedule(fast: false))
        #expect(RouteTable.all.count > 50)
        for route in RouteTable.all {
            for queue in route.queues + [route.named?.queue].compactMap(\.self) {
                #expect(topology.owns(queue: queue), "\(route.key)")
                if route.kind == .query { #expect(Topology.isForQueries(queue), "\(route.key)") }
            }
        }
    }

    @Test("names the publishing service of every event, and of no other message")
    func publishers() {
        for route in RouteTable.all {
            #expect((route.documentation.publisher != nil) == (route.kind == .event), "\(route.key)")
        }
    }

    @Test("has the keys that the client uses for each type")
    func clientKeys() {
        // These routes have dedicated client methods, or only Caramelo's own programs send them.
        let others =
            ["booking.request", "booking.group", "trip.exchange"]
            + ["query.settled", "query.alike", "query.opinions", "query.revenue"]
            + HealthReporter.allCases.map(\.routingKey)
        for route in RouteTable.all where !route.senders.isEmpty && route.type != LetterQuestion.self {
            #expect(
                (route.type as? any Answerable.Type)?.routingKey == route.key || others.contains(route.key),
                "\(route.key)")
        }
    }

    @Test("finds the publisher in a key")
    func named() {
        #expect(
            RouteTable.find("query.bookings.shop-7").map { [$0.route.key, $0.publisher] } == [
                "query.bookings", "shop-7",
            ])
        #expect(RouteTable.find("query.booking")?.publisher == nil)
        for route in RouteTable.all where route.named != nil || route.senders.contains(.publisher) {
            #expect(RouteTable.find(route.key + ".shop-7")?.route.key == route.key)
        }
        #expect(RouteTable.find("flight.cancel.shop-7") == nil)
        #expect(RouteTable.find("query.history.shop-7")?.publisher == "shop-7")
        #expect(RouteTable.find("query.find.shop-7") == nil)
        #expect(
            RouteTable.find("query.health.stats").map { [$0.route.key, $0.publisher] } == ["query.health.stats", nil])
    }
}
