package main

// The fields of Caramelo's messages that this program uses. Amounts are in hundredths.

type request struct {
	RequestID     string `json:"request_id"`
	PassengerName string `json:"passenger_name"`
	PassengerAge  *int   `json:"passenger_age,omitempty"` // a pointer, so that a missing age is not sent as 0
	Email         string `json:"email"`
	Phone         string `json:"phone,omitempty"`
	Language      string `json:"language,omitempty"`
	HasPet        bool   `json:"has_pet"`
	HasPromotion  bool   `json:"has_promotion"`
	FlightID      string `json:"flight_id"`
	Destination   string `json:"destination"`
	HoldID        string `json:"hold_id"`
	ExpectedTotal int64  `json:"expected_total"`
}

type seats struct {
	FlightID string `json:"flight_id"`
	Seats    int    `json:"seats"`
}

type hold struct {
	HoldID  string  `json:"hold_id"`
	Flights []seats `json:"flights"`
	Seconds int     `json:"seconds"`
}

// flight is a flight in a search result, or in the reply to a hold.
type flight struct {
	FlightID          string `json:"flight_id"`
	Destination       string `json:"destination"`
	DepartsAt         string `json:"departs_at"`
	OriginTimeZone    string `json:"origin_time_zone"`
	SeatsFree         int    `json:"seats_free"`
	BaseFare          int64  `json:"base_fare"`
	Tax               int64  `json:"tax"`
	PetTax            int64  `json:"pet_tax"`
	PromotionDiscount int64  `json:"promotion_discount"`
	TotalPrice        int64  `json:"total_price"`
}

func (f flight) priceFor(r request) int64 {
	price := f.BaseFare + f.Tax
	if r.HasPet {
		price += f.PetTax
	}
	if r.HasPromotion {
		price -= f.PromotionDiscount
	}
	return price
}

// booking is a booking in the reply to a group, or in an event.
type booking struct {
	Event, Status, Reason string
	RequestID             string `json:"request_id"`
	TotalPrice            *int64 `json:"total_price"`
	Change                int64
}

// reply is any reply. Only a refusal has a code.
type reply struct {
	Code, Detail, Next, Currency string
	ExpiresAt                    string `json:"expires_at"`
	Flights                      []flight
	Bookings                     []booking
}

func (r reply) isPending() bool {
	for _, b := range r.Bookings {
		if b.Status == "pending" {
			return true
		}
	}
	return false
}
