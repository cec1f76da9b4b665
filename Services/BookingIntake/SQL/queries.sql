-- Lists and lookups.

-- name: flightColumns
flight_id, destination, (extract(epoch FROM departs_at) * 1000)::bigint, seats, seats_taken

-- name: alike
SELECT r.place, b.request_id, b.number, b.passenger_name, b.passenger_age
FROM unnest($1::text[], $2::text[], $3::text[], $4::bigint[]) WITH ORDINALITY
    AS r(email, destination, flight_id, confirmed_at, place)
JOIN customers c ON c.email = r.email JOIN bookings b ON b.number = ANY(c.latest)
WHERE b.status = 'confirmed' AND b.destination = r.destination AND b.passenger_name IS NOT NULL
    AND CASE WHEN r.confirmed_at IS NULL
        THEN b.flight_id IS NOT DISTINCT FROM r.flight_id AND NOT b.is_record
            AND b.accepted_at > now() - interval '30 days'
        ELSE b.settled_at = to_timestamp(r.confirmed_at / 1000.0) END

-- name: listBookings
SELECT number, request_id, status, total_price,
    (extract(epoch FROM coalesce(cancelled_at, settled_at, accepted_at)) * 1000)::bigint
FROM bookings WHERE number > $1 AND number <= $2 AND ($3::text IS NULL OR publisher = $3)
    AND ($4::text IS NULL OR status = $4)
    AND ($5::bigint IS NULL OR accepted_at >= to_timestamp($5::bigint / 1000.0)
        AND accepted_at < to_timestamp($6::bigint / 1000.0))
ORDER BY number LIMIT {longestPage}

-- name: nextAccepted
SELECT number, (extract(epoch FROM accepted_at) * 1000)::bigint FROM bookings WHERE number >= $1
ORDER BY number LIMIT 1

-- name: listFlights
SELECT {flightColumns} FROM flights
WHERE ($1::text IS NULL OR destination = $1)
    AND ($2::bigint IS NULL OR departs_at >= to_timestamp($2::bigint / 1000.0)
        AND departs_at < to_timestamp($3::bigint / 1000.0))
    AND ($4::bigint IS NULL OR (departs_at, flight_id) > (to_timestamp($4::bigint / 1000.0), $5::text))
ORDER BY departs_at, flight_id LIMIT {longestPage} + 1
