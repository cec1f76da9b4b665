/// The currency of an installation. Amounts are integers in its minor unit, which is always a hundredth.
package struct Currency: Sendable, Hashable, CustomStringConvertible {
    /// The environment variable that names the currency of all services.
    package static let variable = "CURRENCY"
    /// Colombian pesos: the default, and the currency of everything that releases up to 0.5 have stored or queued.
    package static let cop = Currency(known: Contract.currency)

    /// The ISO 4217 code.
    package let code: String

    /// Fails unless `code` is the upper-case ISO 4217 code of a currency with two decimals.
    package init?(_ code: String) {
        guard Self.codes.contains(code[...]) else { return nil }
        self.code = code
    }

    /// Creates the currency that a message names, without validation. Nil means Colombian pesos, because a stored
    /// or waiting message without a currency comes from a release up to 0.5.
    package init(known code: String?) { self.code = code ?? Contract.currency }

    package var description: String { code }

    /// The currencies of ISO 4217 whose minor unit has two digits, without the codes of funds.
    private static let codes = Set(
        """
        AED AFN ALL AMD ANG AOA ARS AUD AWG AZN BAM BBD BDT BGN BMD BND BOB BRL BSD BTN BWP BYN BZD CAD CDF CHF CNY COP \
        CRC CUP CVE CZK DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS GIP GMD GTQ GYD HKD HNL HTG HUF IDR ILS INR IRR \
        JMD KES KGS KHR KPW KYD KZT LAK LBP LKR LRD LSL MAD MDL MGA MKD MMK MNT MOP MRU MUR MVR MWK MXN MYR MZN NAD NGN \
        NIO NOK NPR NZD PAB PEN PGK PHP PKR PLN QAR RON RSD RUB SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP STN SVC SYP \
        SZL THB TJS TMT TOP TRY TTD TWD TZS UAH USD UYU UZS VED VES WST XCD XCG YER ZAR ZMW ZWG
        """.split(separator: " "))
}
