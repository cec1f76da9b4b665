extension Heading {
    /// The role that the heading's words imply; nil if they match no role. ``Layout`` uses this role only if the
    /// column's values fit it.
    var statedRole: ColumnRole? {
        if !remarks.isDisjoint(with: [.other, .companion]) { return nil }
        // The column may hold addresses or a consent to receive mail. The later check of the values tells them apart.
        if has(.email), !has(.other, .companion) { return .field(.email) }
        if let rank = nameRank { return .field(.passengerName, rank: rank) }
        let person: Set<Term> = [.passenger, .customer]
        let amount: Set<Term> = [.total, .sale]
        let patterns: [(role: ColumnRole, core: Set<Term>, besides: Set<Term>)] = [
            (.field(.passengerAge), [.birth], person.union([.date])),
            (.field(.passengerAge, rank: 1), [.age], person),
            (.field(.destination), [.destination], [.address, .name, .flight]),
            (.field(.hasPet), [.pet], [.passenger]),
            (.field(.hasPromotion), [.promotion], []),
            (.field(.flightID), [.flight], [.number]),
            (.field(.groupID), [.group], [.number, .name]),
            (.field(.confirmedAt), [.date], [.time, .and, .sale, .done]),
            (.field(.totalPrice), [.total], [.sale, .payment, .done, .many]),
            (.field(.baseFare), [.fare], amount),
            (.field(.discount), [.discount], amount),
            (.field(.tax), [.tax], amount),
            (.field(.petTax), [.tax], has(.pet) ? [.pet, .total] : []),
            (.field(.text), [.text], person),
            (.field(.rating), [.rating], unit.maxRating == nil ? person : person.union([.first])),
            (.status, [.status, .state], [.sale, .payment, .many, .passenger, .request]),
            (.quantity, [.quantity, .many], [.number, .size, .total, .sale]),
            (.currency, [.currency], [.number, .sale, .payment]),
        ]
        return patterns.first { isAbout($0.core, besides: $0.besides) }?.role
    }

    /// The rank of the name part that the heading denotes: 0 for a full name, 1 and 2 for given names, and 3 and 4 for
    /// surnames.
    private var nameRank: Int? {
        let parts: Set<Term> = [.first, .second, .last, .full, .and]
        if isAbout([.passenger, .customer]) { return 0 }
        // The heading may be just `First` or `Last`.
        if terms == [.first] || terms == [.last], start != "1", start != "family" { return has(.first) ? 1 : 3 }
        guard isAbout([.name, .surname], besides: parts.union([.passenger, .customer])) else { return nil }
        let hasNameAndSurname = has(.name) && has(.surname)
        if has(.full, .and) || hasNameAndSurname { return 0 }
        if has(.surname, .last) { return has(.second) ? 4 : 3 }
        // `Passenger 2 name` is another passenger.
        if has(.second) { return has(.passenger, .customer) ? nil : 2 }
        return 1
    }

    /// The role of a heading in the fixed list of known headings. It takes precedence over ``statedRole``, so that a
    /// file keeps its generated ids across releases.
    var exactRole: ColumnRole? {
        remarks.isDisjoint(with: [.other, .companion]) ? Self.exactRoles[start] : nil
    }

    /// The known headings, folded: `Con mascota` is `conmascota`. Do not extend this list; add new words to ``Term``.
    private static let exactHeadings: [(field: ImportField, rank: Int, names: String)] = [
        (.passengerName, 0, "passenger fullname nombrecompleto pasajero nombrepasajero"),
        (.passengerName, 0, "nombredelpasajero nombreyapellido nombreyapellidos nombresyapellidos apellidosynombres"),
        (.passengerName, 1, "name nombre nombres firstname givenname primernombre"),
        (.passengerName, 2, "segundonombre middlename otrosnombres"),
        (.passengerName, 3, "apellido apellidos surname lastname familyname primerapellido apellidopaterno"),
        (.passengerName, 4, "segundoapellido secondsurname apellidomaterno"),
        (.passengerAge, 0, "fechadenacimiento fechanacimiento fechanac fnacimiento nacimiento"),
        (.passengerAge, 0, "dateofbirth birthdate dob"),
        (.passengerAge, 1, "passengerage age edad anos edadpasajero edaddelpasajero"),
        (.email, 0, "mail emailaddress correo correoelectronico direcciondecorreo"),
        (.destination, 0, "destino ciudaddestino ciudaddedestino"),
        (.requestID, 0, "idsolicitud iddesolicitud"),
        (.groupID, 0, "group grupo idgrupo iddegrupo familia"),
        (.hasPet, 0, "pet mascota conmascota viajaconmascota llevamascota tienemascota"),
        (.hasPromotion, 0, "promotion promo promocion conpromocion"),
        (.flightID, 0, "flight vuelo idvuelo iddevuelo codigodevuelo numerodevuelo"),
        (.expiresAt, 0, "expires vence caduca validohasta"),
        (.confirmedAt, 0, "fecha fechareserva fechadereserva fechadeventa fechaventa fechadecompra fechacompra"),
        (.confirmedAt, 0, "date bookingdate bookedat salesdate purchasedate"),
        (.totalPrice, 0, "total valor valortotal precio preciototal totalpagado price totalamount amount"),
        (.baseFare, 0, "tarifa tarifabase fare"),
        (.discount, 0, "descuento discounts"),
        (.tax, 0, "impuesto impuestos taxes"),
        (.text, 0, "comment comments comentario comentarios opinion review texto"),
        (.rating, 0, "stars score calificacion puntuacion puntaje estrellas valoracion"),
        (.petTax, 0, "impuestomascota impuestodemascota impuestodelamascota"),
    ]

    private static let exactRoles: [String: ColumnRole] = {
        var roles: [String: ColumnRole] = [:]
        for field in ImportField.allCases where !field.isContact { roles[field.name.folded] = .field(field) }
        for (field, rank, names) in exactHeadings {
            for name in names.split(separator: " ") { roles[String(name)] = .field(field, rank: rank) }
        }
        return roles
    }()
}
