/// The meaning of a word in a heading. Headings are matched by their terms instead of their text, so that a known word
/// is recognized in any combination.
enum Term: CaseIterable, Sendable {
    case name, surname, first, second, last, full, and
    /// People: the traveller, the customer (who may also travel), a travel companion, and anyone or anything else.
    case passenger, customer, companion, other
    /// The payer or contact person. The address may be the passenger's, but the name may not be.
    case buyer
    case age, birth, email, address, destination, pet, promotion, flight, expiry, request, group
    case date, time, zone, sale, payment, total, fare, discount, tax, currency
    /// `state` (`Estado`) may mean a status or a region. `undone` covers words such as `cancelled`, and `done` words
    /// such as `paid`.
    case status, state, undone, done
    /// Examples, in order: `Cantidad`; `Pasajeros` and `Seats`; `Group size`; `Número`.
    case quantity, many, size, number
    case text, rating
    /// Articles, prepositions, and verbs that add nothing.
    case filler
    case unknown

    /// The folded stems of the term. A stem that ends in `*` matches the beginning of a word. The other stems match a
    /// whole word or its singular.
    private var stems: String {
        switch self {
        case .name: "name nombre nom"
        case .surname: "apellido ape surname lastname"
        case .first: "first given forename primer primero pila paterno 1 1er"
        case .second: "second middle segundo otro materno 2 2do 2nd"
        case .last: "last family"
        case .full: "full complet*"
        case .and: "and y"
        case .passenger: "passenger pasajero pasajera viajero traveler traveller attendee asistente participant* guest"
        case .customer: "customer client cliente persona person user usuario"
        case .companion: "acompanante companion child children kid nino menor infant* bebe spouse conyuge"
        case .buyer: "contact* buyer purchaser comprador* titular holder billing shipping factura*"
        case .other:
            """
            agent* agenc* asesor* vendedor* seller staff emplead* employee operador* operator emergenc* company \
            empresa hotel event* passport pasaporte document* cedula card tarjeta visa civil marital phone tel \
            telefono celular
            """
        case .age: "age edad ano year"
        case .birth: "birth* born dob nacim* nac cumpleano"
        case .email: "email mail correo electronico"
        case .address:
            """
            address direccion domicilio residenc* city ciudad municipio country pais zip postal provinc* region \
            departamento
            """
        case .destination: "destin* dest"
        case .pet: "pet mascota perro gato dog animal"
        case .promotion: "promo*"
        case .flight: "flight flt vuelo"
        case .expiry: "expir* vence vencim* caduc*"
        case .request: "request solicitud"
        case .group: "group grupo familia"
        case .date: "date fecha fec day dia timestamp datetime created creacion creado"
        case .time: "time hora temporal marca"
        case .zone: "timezone tz huso horaria utc gmt"
        case .sale:
            """
            sale sold venta order orden pedido purchas* compra booking booked reserv* ticket tiquete boleto billete \
            pasaje registration registro inscripcion transac* financial
            """
        case .payment: "payment pago pagar pay"
        case .total: "total valor vlr precio price amount importe monto cost costo cobr* charge* gross grand final"
        case .fare: "fare tarifa base subtotal"
        case .discount: "discount* descuento dcto dto rebaja"
        case .tax: "tax impuesto iva vat gst tasa"
        case .currency: "currenc* curr ccy moneda divisa"
        case .status: "status estatus situacion stage etapa"
        case .state: "state estado"
        case .undone: "cancel* anul* refund* reembols* devol* devuel* void* delet* elimin* waitlist* baja"
        case .done: "paid pagado pagada confirm* attending asiste asistira rsvp active activo approved aprobado"
        case .quantity: "quantity qty cantidad cant count cuanto cuanta many party pax people"
        case .size: "size tamano"
        case .many: ""
        case .number: "number numero num nro no n nº id code codigo cod"
        case .text: "comment comentario opinion review resena feedback text texto"
        case .rating: "rating star score calific* puntua* puntaje estrella valoracion nps"
        case .filler: "de del la el lo los las a al en con su tu e the of at on with has is your how viaja lleva tiene"
        case .unknown: ""
        }
    }

    /// Nouns whose plural denotes a count, as in `Adults` and `Número de asientos`.
    private static let counted: Set<String> = [
        "passenger", "pasajero", "viajero", "traveler", "traveller", "attendee", "asistente", "participant",
        "participante", "guest", "persona", "person", "adult", "adulto", "ticket", "tiquete", "boleto", "billete",
        "pasaje", "seat", "asiento", "silla", "puesto", "cupo", "plaza", "huesped",
    ]

    private static let byStem = Dictionary(
        allCases.flatMap { term in term.stems.split(separator: " ").map { (String($0), term) } }
    ) { first, _ in first }

    /// Returns the term of a folded word, or two terms for a compound such as `fechavuelo`.
    static func terms(of word: String) -> [Term] {
        if let term = Term(word: word) { return [term] }
        for length in stride(from: 3, through: min(word.count - 3, 20), by: 1) {
            guard let first = Term(word: String(word.prefix(length))),
                let second = Term(word: String(word.dropFirst(length)))
            else { continue }
            return [first, second]
        }
        return [.unknown]
    }

    private init?(word: String) {
        let singulars = word.hasSuffix("s") ? [String(word.dropLast()), word.singular] : []
        if singulars.contains(where: Self.counted.contains) {
            self = .many
            return
        }
        let prefixes = stride(from: min(word.count, 12), through: 4, by: -1).map { word.prefix($0) + "*" }
        let stems = [word] + singulars + prefixes.map { String($0) }
        guard let term = stems.lazy.compactMap({ Self.byStem[$0] }).first else { return nil }
        self = term
    }
}

extension String {
    /// The words and numbers in the text, folded. An upper-case letter after a lower-case letter begins a new word, as
    /// in `hasPet`.
    var words: [String] {
        var words: [String] = []
        var word = ""
        for character in self {
            let isPart = character.isLetter || character.isNumber
            let beginsNumber = word.last?.isLetter == true && character.isNumber
            let beginsCapital = word.last?.isLowercase == true && character.isUppercase
            if !isPart || beginsNumber || beginsCapital {
                words.append(word)
                word = ""
            }
            if isPart { word.append(character) }
        }
        return (words + [word]).filter { !$0.isEmpty }.map(\.folded)
    }

    /// A folded word without the ending of a plural.
    var singular: String {
        guard hasSuffix("s"), count > 3 else { return self }
        return String(dropLast(["les", "res", "nes", "des", "xes", "ses"].contains(suffix(3)) ? 2 : 1))
    }
}
