import CarameloContract

extension BookingOutcome {
    /// Sets the amounts of a price and their currency.
    package mutating func setPrice(_ price: Price) {
        baseFare = price.baseFare
        discount = price.discount
        tax = price.tax
        petTax = price.petTax
        totalPrice = price.total
        currency = Contract.currency
    }
}
