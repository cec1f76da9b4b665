/// The command `destination.set`, which registers a destination or changes its fare, taxes or time zone. Only operators
/// may send it.
///
/// A new destination needs all three amounts. For a registered destination, a property that is nil keeps its value.
public struct DestinationSet: TableMessage {
    /// The destination's name, 1 to 100 code points. Names are case-sensitive, and are compared in Unicode NFC.
    public var destination = ""
    /// The fare of one seat before discount and taxes, in minor units, within ``Contract/amounts``.
    public var baseFare: Int?
    /// The tax on one seat, in minor units, within ``Contract/amounts``.
    public var tax: Int?
    /// The additional tax for a passenger with a pet, in minor units, within ``Contract/amounts``.
    public var petTax: Int?
    /// The sender's version number of this change, from 0. The command has no effect unless this number is greater than
    /// the stored revision, and is refused if it repeats the stored revision with other values.
    public var revision: Int?
    /// The IANA name of the destination's time zone.
    public var timeZone: String?

    /// Creates an empty command. Set ``destination`` before you send it.
    public init() {}

    /// Creates a command that sets a destination's fare and taxes, in minor units. The stored time zone is kept.
    public init(destination: String, baseFare: Int? = nil, tax: Int? = nil, petTax: Int? = nil, revision: Int? = nil) {
        self.destination = destination
        self.baseFare = baseFare
        self.tax = tax
        self.petTax = petTax
        self.revision = revision
    }

    package static let fields = [
        MessageField("destination", required: \Self.destination, Rules.destination),
        MessageField("base_fare", neverNull: \Self.baseFare, Rules.amount),
        MessageField("tax", neverNull: \Self.tax, Rules.amount),
        MessageField("pet_tax", neverNull: \Self.petTax, Rules.amount),
        MessageField("revision", \Self.revision, Rules.revision),
        MessageField(
            "time_zone", \Self.timeZone, .text(1...64),
            "An IANA time zone name, such as Atlantic/Canary. If absent or null, the stored zone is kept."),
    ]
}
