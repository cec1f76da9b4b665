extension Vocabulary {
    /// See ``Vocabulary`` for the notation.
    static let english: [(concepts: Set<Concept>, words: String)] = [
        (
            [],
            """
            good_morning good_afternoon good_evening good_day excuse_me thank_you very_much was_wondering with_us
            with_you from_you can_you could_you can_i_see can_i_get can_i_have can_i_know could_i_get could_i_see
            may_i_know may_i_see may_i_have can_we_see need_to_know need_to_see find_out look_up pull_up right_now
            at_the_moment one_way what_about how_about a_question i_have_a_question e_mail email address
            airline company happened offer* serve* operate* in_advance in_general
            """
        ),
        ([.amount], "how_much amount sum"),
        ([.number], "how_many many number count"),
        ([.how], "how"),
        ([.when], "when what_time time date~ hour"),
        ([.place], "where"),
        ([.list], "list* options breakdown broken_down split grouped"),
        ([.status], "status state confirm* confirmation pending valid approved accepted go_through went_through"),
        (
            [.summary],
            "summary balance overview report figures numbers statistics stats results performance perform* business"
        ),
        ([.total], "total~ overall altogether so_far to_date until_now until_today up_to_now all_time cumulative"),
        ([.price], "price* fare~ airfare~ charge* rate~ quote value"),
        ([.price, .paying], "cost* pay* paid spend* spent"),
        ([.base], "base basic"),
        ([.tax], "tax~ fee~ surcharge~"),
        ([.pet], "pet~ animal~"),
        ([.pet, .species], "dog~ cat~ puppy kitten rabbit bird parrot hamster"),
        ([.promotion], "promotion~ promo~ promotional discount*"),
        ([.saving], "save* savings"),
        ([.cheapest], "cheap cheaper cheapest least_expensive less_expensive affordable inexpensive"),
        ([.mostExpensive], "dearest expensive priciest costliest"),
        ([.bringing], "bring* take* carry* along add* include* use* apply* applied"),
        ([.flight], "flight~ plane~ departures schedule~ timetable"),
        ([.ticket], "ticket~"),
        ([.seats], "seat~ room space capacity availability occupancy"),
        ([.full], "full sold_out fully_booked"),
        ([.available], "available free left remain* open empty scheduled"),
        ([.departure], "leave* depart* departure take_off takes_off took_off"),
        (
            [.travel],
            "fly* flies flew flown travel* travelled travelling go goes going went get_to visit*"
        ),
        ([.travel, .journey], "trip~ journey~"),
        ([.destinations], "destination~ city cities places"),
        ([.first], "first earliest soonest"),
        ([.people], "people person~ passenger~ traveller~ traveler~ of_us"),
        ([.adults], "adult~"),
        ([.children], "child children kid~ infant~ baby babies minors"),
        ([.customers], "customer~ client~"),
        ([.booking], "booking~ booked reservation~ reserved request~ orders purchases"),
        ([.booking, .imperative], "book reserve"),
        ([.cancelled], "cancelled canceled cancellation~ cancelation~"),
        ([.cancelled, .imperative], "cancel"),
        ([.refund], "refund*"),
        ([.rejected], "reject* rejection~ refused declined"),
        ([.points], "point~ loyalty miles"),
        ([.candies], "candy candies sweets"),
        ([.party], "family group party"),
        ([.speaker], "me_and myself_and"),
        ([.user], "do_i did_i have_i am_i i_have can allowed"),
        (
            [.revenue],
            """
            revenue~ takings sales income turnover money earnings invoiced billed collect* take_in took_in bring_in
            brought_in
            """
        ),
        ([.selling], "sell* sold sale bought purchased"),
        (
            [.making],
            """
            make* made earn* generate* receive* brought took taken came come* gave given hand* hand_out handed_out
            award* create* issue* register* recorded process* accumulate* placed carried
            """
        ),
        ([.opinion], "opinion~ think* comment~ complaint~ review~ feedback rating~ rated satisfied happy"),
        ([.opinion, .complaining], "complain*"),
        ([.saying], "say* said"),
        ([.recommendation], "recommend* recommendation~ suggest* suggestion~ holiday~ vacation~"),
        ([.comparison], "compare* comparison versus vs than against"),
        ([.most], "most more top busiest highest biggest largest higher rank*"),
        ([.least], "least less fewest fewer worst lowest weakest slowest quietest bottom worst_selling"),
        ([.favourite], "favourite~ favorite~ preferred prefer popular best better best_selling top_selling"),
        ([.average], "average avg mean"),
        ([.day], "day~ daily"),
        ([.week], "week~ weekly"),
        ([.month], "month~ monthly"),
        ([.next], "next upcoming coming soon"),
        ([.expectation], "forecast* expect* predict* prediction~ projected projection~ outlook demand anticipate*"),
        ([.will], "will going_to"),
        ([.shouldDo], "should worth"),
        ([.supply], "need* buy* purchase order stock"),
        ([.adjusting], "raise* lower* increase* reduce* adjust* promote"),
        ([.advice], "advice advise"),
    ]
}
