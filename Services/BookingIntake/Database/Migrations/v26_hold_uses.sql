CREATE TABLE hold_uses ( -- the bookings that have named a hold, so that no passenger uses it twice on a flight
    publisher text COLLATE "C" NOT NULL,
    hold_id text COLLATE "C" NOT NULL,
    flight_id text COLLATE "C" NOT NULL,
    booking_number bigint NOT NULL,
    PRIMARY KEY (hold_id, publisher, flight_id, booking_number),
    FOREIGN KEY (hold_id, publisher) REFERENCES holds (hold_id, publisher) ON DELETE CASCADE);
