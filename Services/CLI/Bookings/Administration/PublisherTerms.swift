import CarameloClient
import CarameloContract
import CarameloLanguages

/// The terms on which a publisher sells, and the seats that it holds.
struct PublisherTerms {
    let hasPromotion: Bool
    /// The most seats that the publisher can hold at a time.
    let holdSeats: Int
    /// Whether the limit is the publisher's own, instead of `HOLD_MAX_SEATS`.
    let hasOwnLimit: Bool
    let seatsHeld: Int

    /// A name that is not in the list has the default terms.
    init(of name: String, in list: PublisherList) {
        let entry = list.publishers.first { $0.publisher == name }
        hasPromotion = entry?.promotion ?? false
        holdSeats = entry?.holdSeats ?? list.holdSeats
        hasOwnLimit = entry?.holdSeats != nil
        seatsHeld = entry?.seatsHeld ?? 0
    }

    /// Whether the name has neither terms of its own nor held seats.
    var isUnused: Bool { !hasPromotion && !hasOwnLimit && seatsHeld == 0 }

    /// The limit on held seats in words: `40`, or `2,000 (default)`.
    var limit: String { NumberFormat.count(holdSeats) + (hasOwnLimit ? "" : " (default)") }
}

extension AdminOptions {
    /// The wait is short, because the broker's users must be manageable while the services are down.
    private static let termsTimeout = Duration.seconds(5)

    /// Asks booking-intake for the publishers' terms, with the login in `AMQP_URL`.
    /// - Throws: the reason why the terms are unknown.
    func terms() async throws(AdminFailure) -> PublisherList {
        guard let client = serviceClient() else {
            throw AdminFailure(message: "AMQP_URL has no operator's login for this virtual host")
        }
        let result: Result<PublisherList, QueryFailure>
        do throws(ClientError) {
            try await client.connect(timeout: Self.termsTimeout, retries: false)
            result = await QueryClient(client, deadline: .now + Self.termsTimeout, scope: nil).ask(
                PublishersQuery.routingKey, PublishersQuery(), as: PublisherList.self,
                servedFrom: QueueName.intakeAftersalesQueries)
        } catch {
            result = .failure(.unanswered(error))
        }
        await client.close()
        return try result.mapError { AdminFailure(message: $0.explanation) }.get()
    }
}
