import CarameloContract

/// The terms that the airline has set for a publisher. The defaults apply to a publisher without stored terms.
struct PublisherTerms: Equatable, Sendable {
    /// Whether the routing keys with the publisher's name have the promotion. Keys without a name always have it.
    var promotion = false
    /// The most seats that the publisher can hold at a time; nil if ``SaleSettings/maxHeldSeats`` applies.
    var holdSeats: Int?

    /// The terms after a command.
    func applying(_ command: PublisherSet) throws(CommandReply) -> PublisherTerms {
        if holdSeats != nil, let field = command.nullFields.first { throw .invalid([.nullOverStoredValue(field)]) }
        return PublisherTerms(
            promotion: command.promotion ?? promotion, holdSeats: command.holdSeats.applied(to: holdSeats))
    }
}

extension PriceStep {
    /// The step for a sender who has the promotion, or does not.
    func forSender(withPromotion: Bool) -> PriceStep {
        var step = self
        if !withPromotion { step.promotion = Percentage(hundredths: 0) }
        return step
    }
}

extension Problem {
    /// Explains a `no_promotion` that is caused by the publisher's terms.
    static let promotionNotInTerms = Problem(
        field: "has_promotion", problem: "is not allowed by this publisher's terms; ask the airline to allow it",
        code: .notAllowed)
}
