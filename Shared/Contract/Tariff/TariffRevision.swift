/// The query `query.tariff_revision`, from `bookings` to booking-intake. The reply is a ``TariffRevision``, or
/// `not_found`.
package struct TariffRevisionQuery: TableMessage {
    /// Nil for the current revision.
    package var revision: Int?

    package init() {}

    package init(revision: Int?) { self.revision = revision }

    package static let fields = [
        MessageField(
            "revision", \Self.revision, Rules.revision, "Absent for the current revision.")
    ]
}

/// A current or former tariff, with its author.
package struct TariffRevision: Codable, Sendable, Equatable {
    package let tariff: Tariff
    /// When the tariff was set; nil for revision 0.
    package let at: Timestamp?
    /// The sender's login, as in ``SaleChange/by``; nil for revision 0.
    package let by: String?
    /// The number of flights and destinations that still wait for their new prices, whatever the revision.
    package let outdated: Int

    package init(tariff: Tariff, at: Timestamp?, by: String?, outdated: Int) {
        self.tariff = tariff
        self.at = at
        self.by = by
        self.outdated = outdated
    }
}
