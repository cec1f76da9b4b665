-- Work that no message asks for: checkpoints, stuck bookings, old notes.

-- name: nextCheckpoint
UPDATE checkpoints SET number = number + 1, made_at = clock_timestamp()
WHERE made_at NOT BETWEEN now() - $1 * interval '1 second' AND now() + $1 * interval '1 second'
RETURNING number, (extract(epoch FROM made_at) * 1000)::bigint

-- name: settledSums
SELECT count(*) FILTER (WHERE status IN ('confirmed', 'cancelled')),
    count(*) FILTER (WHERE status = 'rejected'), count(*) FILTER (WHERE status = 'cancelled'),
    coalesce(sum(total_price % $3), 0)::bigint, coalesce(sum(s.time % $3), 0)::bigint
        + coalesce(sum(c.time % $3), 0)::bigint,
    greatest(max(s.time), max(c.time), (extract(epoch FROM max(accepted_at) FILTER (WHERE is_record)) * 1000)::bigint)
FROM bookings,
    LATERAL (SELECT (extract(epoch FROM settled_at) * 1000)::bigint AS time) s,
    LATERAL (SELECT (extract(epoch FROM cancelled_at) * 1000)::bigint AS time) c
WHERE number >= $1 AND number < $2

-- name: settledAges
SELECT passenger_age, count(*),
    (extract(epoch FROM min(CASE WHEN is_record THEN accepted_at ELSE settled_at END)) * 1000)::bigint
FROM bookings
WHERE number >= $1 AND number < $2 AND status = 'confirmed' GROUP BY passenger_age

-- name: settledBookings
SELECT {columns} FROM bookings b
WHERE number >= $1 AND number < $2 AND status <> 'pending' ORDER BY number

-- name: stuck
SELECT {columns} FROM bookings b
WHERE number >= $1 AND number < $1 + 100000 AND status = 'pending'
    AND accepted_at < now() - $2::int * interval '1 second'
ORDER BY number LIMIT 500

-- name: forgetAnnounced
-- Without waiting for the disk: after a crash some confirmations are announced again, which does no harm.
DELETE FROM announcements USING (SELECT set_config('synchronous_commit', 'off', true)) AS unhurried
WHERE first_number = ANY($1::bigint[]) AND numbers <@ $1::bigint[]

-- name: unannounced
SELECT {columns} FROM bookings b WHERE number = ANY(ARRAY(
    SELECT unnest(numbers) FROM (
        SELECT numbers FROM announcements WHERE since < now() - $1::int * interval '1 second'
        ORDER BY first_number LIMIT 20) late))
ORDER BY b.number

-- name: adoptUnannounced
-- Replicas of schema 5 and earlier note each confirmation by itself, in a table of their own.
WITH late AS (
    DELETE FROM unannounced WHERE since < now() - $1::int * interval '1 second' RETURNING booking_number, since)
INSERT INTO announcements SELECT booking_number, ARRAY[booking_number], since FROM late ON CONFLICT DO NOTHING

-- name: forgetAskers
WITH gone AS (
    DELETE FROM askers WHERE ctid = ANY(ARRAY(SELECT ctid FROM askers ORDER BY booking_number LIMIT 10000))
        AND asked_at < now() - interval '1 day'
    RETURNING 1)
SELECT count(*) FROM gone
