// The schemas of the commands that contain the fields of a booking.request. These commands have no table of their own,
// because they keep a request that is invalid or has unknown fields.

extension ReceivedRequest: SchemaSource {
    package static var schema: JSONSchema { BookingRequest.schema }
}

extension BookingGroup: SchemaSource {
    package static var schema: JSONSchema {
        .object([
            FieldSchema("group_id", required: Rules.groupID.schema),
            FieldSchema(
                "requests", required: .list(of: ["$ref": "booking.request.json"], sizes),
                """
                Each element has the form of a booking.request. If one request is invalid, all are rejected. If a \
                request has no usable request_id, the whole command is refused.
                """),
        ])
    }
}

extension TripExchange: SchemaSource {
    package static var schema: JSONSchema {
        // The flags have no default here, which a generated type would send in place of the replaced booking's value.
        let request = BookingRequest.fieldSchemas.map { field in
            guard ["has_pet", "has_promotion"].contains(field.name) else { return field }
            return FieldSchema(
                field.name, Rules.flag.schema, "If absent or null, the value of the replaced booking.")
        }.describing([
            "flight_id": "The flight on which to reserve a seat. If absent or null, the flight of the replaced booking."
        ])
        let replaces = FieldSchema(
            "replaces", required: Rules.requestID.schema,
            "A confirmed booking whose flight has not departed, or a booking that has lost its seat in flight.cancel.")
        return .object([
            FieldSchema(
                "requests", required: .list(of: .object(request + [replaces]), BookingGroup.sizes),
                """
                Each element has the form of a booking.request, with the additional field `replaces`. If one request \
                is invalid, all are rejected. If a request has no usable request_id or replaces, the whole command is \
                refused.
                """),
            FieldSchema(
                "keep_fare", Rules.option.schema,
                """
                Each new booking keeps the base_fare and tax of the replaced booking, also after sale_ends_at. \
                Requires the same flight and destination, and no hold_id. A booking that has lost its seat keeps all \
                its amounts on any flight of its route, but only with the routing key without a name.
                """),
            FieldSchema("wait_for_request", Rules.waitForRequest.schema),
        ])
    }
}

extension BookingRecord: SchemaSource {
    package static var schema: JSONSchema {
        let request = BookingRequest.fieldSchemas.filter { $0.name != "hold_id" }.describing([
            "email": "The customer's address, to which no mail is sent.",
            "flight_id": "Has no effect, because a backfilled booking takes no seat.",
            "expires_at": "Has no effect.",
            "expected_total": "Must equal the total of the amounts.",
            "unless_seated": "Has no effect, because a record takes no seat.",
        ])
        let amount = Rules.amount.schema
        return .object(
            request + [
                FieldSchema(
                    "confirmed_at", required: Rules.time.schema,
                    "When the booking was confirmed. Must not be in the future."),
                FieldSchema("base_fare", required: amount, "The fare before the discount."),
                FieldSchema("discount", required: amount, "At most base_fare."),
                FieldSchema("tax", required: amount, "The tax."),
                FieldSchema("pet_tax", required: amount, "0 without a pet."),
            ])
    }
}
