-- Releases up to 0.3 left hashes and former values behind an erasure, and stored no time of erasure. Later releases left
-- the personal fields that only their successors knew.
WITH erased AS (
    UPDATE bookings SET phone = NULL, customer = NULL, content_hash = 0,
        confirmed_as = confirmed_as - 'passenger_name' - 'email' - 'phone'
    WHERE erased_at IS NOT NULL OR passenger_name IS NULL AND email IS NULL AND problems IS NULL
    RETURNING number, group_id
), changes AS (
    UPDATE booking_changes SET
        details = details #- '{before,passenger_name}' #- '{before,email}' #- '{before,phone}'
            #- '{after,passenger_name}' #- '{after,email}' #- '{after,phone}',
        event = ((event::jsonb - 'passenger_name' - 'email' - 'phone')
            #- '{before,passenger_name}' #- '{before,email}' #- '{before,phone}')::text
    WHERE booking_number IN (SELECT number FROM erased)
), texts AS (
    DELETE FROM comments WHERE booking_number IN (SELECT number FROM erased)
)
UPDATE groups SET content_hash = 0 WHERE group_id IN (SELECT group_id FROM erased);

-- Release 0.3 stored one revision for three fields. Later releases store the greatest of the three in that column.
UPDATE bookings SET name_revision = revision, email_revision = revision, flight_revision = revision
    WHERE revision IS DISTINCT FROM greatest(name_revision, email_revision, flight_revision);
