/// Finds the members of a command or query that have no effect.
package enum UnknownFields {
    /// The maximum number of names in a reply's `ignored`.
    package static let maxNames = 20
    /// The number of code points to which each name in a reply is truncated.
    package static let maxNameLength = 64

    /// The field names of all commands and queries.
    package static let ofOtherMessages = Set(RouteTable.all.flatMap { Shape($0.type)?.fields ?? [] })

    /// Returns the names of the body's members that had no effect. A name inside a list has the form
    /// `requests[0].seat`. The result is empty for a message type without known fields, such as the messages between
    /// services.
    /// - Parameters:
    ///   - message: the value that was parsed from the body.
    ///   - key: the routing key of the message's route.
    package static func names<Message>(in body: [UInt8], readAs message: Message, key: String) -> [String] {
        // Requests are the most frequent messages, so they carry their ignored names and are not parsed again.
        if let request = message as? ReceivedRequest { return request.ignored }
        guard let shape = Shape(Message.self), let object = try? JSON.parse(body) else { return [] }
        if let question = message as? LetterQuestion,
            let operation = LetterOperation.allCases.first(where: { $0.routingKey == key })
        {
            return Spellings(of: object, fields: operation.fieldNames(for: question)).unknown
        }
        if shape.list == nil, let table = shape.table { return table.ignoredNames(in: object) }
        let spellings = Spellings(of: object, fields: shape.fields)
        guard let list = shape.list, let elements = (spellings.values[list.field] ?? object[list.field])?.array else {
            return spellings.unknown
        }
        return spellings.unknown
            + elements.enumerated().flatMap { index, element in
                let unknown = element.object.map(list.ignoredNames) ?? []
                return unknown.map { "\(list.field)[\(index)].\($0)" }
            }
    }

    /// Returns the names for a reply: sorted, without repetitions, and limited in number and length.
    package static func listed(_ names: [String]) -> [String] {
        let short = names.map { String(String.UnicodeScalarView($0.unicodeScalars.prefix(maxNameLength))) }
        return Array(Set(short).sorted().prefix(maxNames))
    }

    /// The field names of a message type.
    private struct Shape {
        let fields: [String]
        var table: (any FieldTable.Type)?
        /// The field that holds a list of objects, and a function that finds the ignored names in one element.
        var list: (field: String, ignoredNames: (JSON.Object) -> [String])?

        init?(_ type: Any.Type) {
            switch type {
            case is ReceivedRequest.Type, is QuoteRequest.Type:
                fields = BookingRequest.fieldNames
            case is SeatHold.Type:
                fields = SeatHold.fieldNames
                list = ("flights", SeatHold.Leg.ignoredNames)
            case let table as any FieldTable.Type:
                self.table = table
                fields = table.fieldNames
            case is BookingCancel.Type:
                fields = BookingCancel.fieldNames
            case is BookingRecord.Type:
                fields = BookingRecord.fieldNames
            case is BookingGroup.Type:
                fields = BookingGroup.fieldNames
                list = ("requests", BookingRequest.ignoredNames)
            case is TripExchange.Type:
                fields = TripExchange.fieldNames
                list = ("requests", TripExchange.Replacement.ignoredNames)
            case is AlikeQuery.Type:
                fields = ["rows"]
                list = ("rows", { Spellings(of: $0, fields: AlikeQuery.Row.fieldNames).unknown })
            default:
                return nil
            }
        }
    }
}

extension BookingChange {
    /// Filters `ignored` down to the names that the sender should be told about. Shops often send their whole order
    /// with a change, so a field of `booking.request` is removed if its value equals the booking's value.
    /// - Parameter body: the body of the change, without any packaging.
    package static func differences(
        among ignored: [String], in body: [UInt8], from booking: BookingOutcome
    ) -> [String] {
        guard !ignored.isEmpty, let object = try? JSON.parse(body) else { return ignored }
        let booked = BookingRequest(
            requestID: booking.requestID, passengerName: booking.passengerName ?? "",
            passengerAge: booking.passengerAge ?? -1, email: booking.email ?? "",
            destination: booking.destination ?? "", hasPet: booking.hasPet ?? false,
            hasPromotion: booking.hasPromotion ?? false, flightID: booking.flightID)
        let table = Dictionary(
            uniqueKeysWithValues: BookingRequest.hashedFields.map { (Spellings.folded($0.name), $0) })
        return ignored.filter { name in
            guard let field = table[Spellings.folded(name)], let value = object[name] else { return true }
            var fields = Fields(object, Spellings(value, as: field.name))
            var requested = booked
            field.read(&fields, &requested)
            return !fields.problems.isEmpty || field.comparisonText(requested) != field.comparisonText(booked)
        }
    }
}
