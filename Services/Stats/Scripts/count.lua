-- Counts events. ARGV: the generation that the caller expects; its time zone and key format; its start time; the
-- currencies that the events name, separated by spaces; then DELTA_WIDTH arguments for each event or group of
-- confirmations (Delta in Swift).
--
-- Returns a CountResult. Nothing is counted if the generation is not the expected one.
-- The statistics start from nothing if the caller is the first with another time zone, or if something that a
-- cancellation must subtract is missing.
--
-- The events of a booking may arrive in any order and any number of times. The bits 'confirmed' and 'cancelled'
-- deduplicate them. If the cancellation came first, the confirmation adds only what a cancellation leaves: the
-- customer's registration and the bonus for a first booking.
begin_if_empty(tonumber(ARGV[1]))
local zone = get('zone')
if zone ~= ARGV[2] then
    if zone and tonumber(ARGV[3]) <= field('zone_since') then
        return with_version{refusal = 'zone', zone = zone}
    end
    redis.call('HSET', C, 'zone', ARGV[2], 'zone_since', ARGV[3])
    if zone then
        begin(tonumber(ARGV[1]), true)
        local name = zone:match('^[^ ]*')
        local why = name == ARGV[2]:match('^[^ ]*') and 'an earlier version has counted' or 'REPORT_TIME_ZONE was ' .. name
        redis.call('HSET', C, 'wanted', why)
    end
end
if field('generation') ~= tonumber(ARGV[1]) then return with_version{refusal = false} end
-- Rejections name no currency, and must not make new statistics look like those of an earlier release.
if not currency() and #ARGV > 4 then redis.call('HSET', C, 'currency', '') end
if ARGV[4] ~= '' then
    local stored = currency() or ARGV[4]:match('^[^ ]*')
    if stored ~= ARGV[4] then return with_version{refusal = 'currency', currency = stored} end
    if get('currency') ~= stored then redis.call('HSET', C, 'currency', stored) end
end
local p = prefix()
local sums = {}
local function sum(chunk, kind, amount)
    sums[chunk] = sums[chunk] or {}
    sums[chunk][kind] = (sums[chunk][kind] or 0) + amount
end
-- Sets the same value for several bookings. Returns the previous value of the first.
local function set(key, width, places, value)
    local command = {}
    for place in places:gmatch('%d+') do
        local n = #command
        command[n + 1], command[n + 2], command[n + 3], command[n + 4] = 'SET', width, '#' .. place, value
    end
    return redis.call('BITFIELD', key, unpack(command))[1]
end
local function first_time(kind, chunk, places) return set(p .. 'seen:' .. kind .. ':' .. chunk, 'u1', places, 1) == 0 end
local function seen(kind, chunk, place)
    return redis.call('GETBIT', p .. 'seen:' .. kind .. ':' .. chunk, place) == 1
end
local function is_known(chunk, places)
    local command = {}
    for place in places:gmatch('%d+') do
        local n = #command
        command[n + 1], command[n + 2], command[n + 3] = 'GET', 'u1', '#' .. place
    end
    for _, kind in ipairs({'confirmed', 'cancelled', 'candies'}) do
        for _, bit in ipairs(redis.call('BITFIELD', p .. 'seen:' .. kind .. ':' .. chunk, unpack(command))) do
            if bit == 1 then return true end
        end
    end
    return false
end
local function are_several(places) return places:find(' ', 1, true) end
for i = 5, #ARGV, DELTA_WIDTH do
    local chunk, places = ARGV[i + 1], ARGV[i + 6]
    if are_several(places) and is_known(chunk, places) then return with_version{refusal = 'duplicate'} end
end
-- The number of a booking's publisher; 0 for none. It is stored with the booking's first event, since candies and
-- events of earlier versions don't name the publisher. So a cancellation is subtracted from the same statistics that
-- the booking was added to.
local function publisher_of(chunk, places, name, is_known)
    local key = p .. 'from:' .. chunk
    if is_known then return redis.call('BITFIELD', key, 'GET', 'u16', '#' .. places)[1] end
    if name == '' then return 0 end
    local number = redis.call('HGET', p .. 'publishers', name)
    if not number then
        number = redis.call('HLEN', p .. 'publishers') + 1
        if number > MAX_PUBLISHERS then return 0 end
        redis.call('HSET', p .. 'publishers', name, number)
    end
    set(key, 'u16', places, number)
    return tonumber(number)
end
-- A test destination has its own statistics, but appears in no list and no total.
local function is_test(destination) return destination:sub(1, #TEST_PREFIX) == TEST_PREFIX end
-- The events of a batch mostly change the same counters. So they are summed by publisher, day and destination before
-- they are written.
local changes = {}
local function write(publisher, day, destination, statistics)
    local month = day:sub(1, 7)
    local p = p .. publisher
    local keys = {p .. 'of:' .. destination, p .. 'day:' .. day .. ':' .. destination, p .. 'month:' .. month .. ':' .. destination}
    if not is_test(destination) then keys[4], keys[5] = p .. 'all:' .. day, p .. 'all:' .. month end
    for counter, amount in pairs(statistics) do
        if amount ~= 0 then
            for _, key in ipairs(keys) do redis.call('HINCRBY', key, counter, whole(amount)) end
        end
    end
    if publisher == '' and (statistics.bookings or 0) ~= 0 then
        local place = (day:sub(6, 7) - 1) * 31 + day:sub(9, 10) - 1
        redis.call('BITFIELD', p .. 'counts:' .. day:sub(1, 4) .. ':' .. destination,
            'INCRBY', 'u32', '#' .. whole(place), whole(statistics.bookings))
    end
end
local function add_to(publisher, destination, day, sign, statistics)
    changes[publisher] = changes[publisher] or {}
    local days = changes[publisher]
    days[day] = days[day] or {}
    local sums = days[day][destination]
    if not sums then
        sums = {}
        days[day][destination] = sums
        local month = day:sub(1, 7)
        local p = p .. publisher
        redis.call('ZADD', p .. 'days', 0, day)
        redis.call('ZADD', p .. 'months', 0, month)
        if not is_test(destination) then
            for _, list in ipairs({'destinations', 'day:' .. day, 'month:' .. month}) do redis.call('SADD', p .. list, destination) end
        end
    end
    for counter, amount in pairs(statistics) do
        local sum = (sums[counter] or 0) + sign * tonumber(amount)
        -- Numbers are exact up to 2^53; no amount is more than a third of that.
        if math.abs(sum) > 4e15 then
            write(publisher, day, destination, {[counter] = sum})
            sum = 0
        end
        sums[counter] = sum
    end
end
-- Adds to the overall statistics and to the publisher's.
local function add(publisher, ...)
    add_to('', ...)
    if publisher > 0 then add_to('by:' .. publisher .. ':', ...) end
end
-- A key has a bounded size, however high the booking numbers are.
local function is_new_part(kind, part)
    local key, block = p .. 'replayed:' .. kind, math.floor(part / 2 ^ 20)
    if block > 0 then
        key = key .. ':' .. whole(block)
        redis.call('SADD', p .. 'replayed', key)
    end
    return redis.call('SETBIT', key, whole(part % 2 ^ 20), 1) == 0
end
local is_damaged = false
local function candies_at(chunk, place) return p .. 'candies:' .. chunk .. ':' .. math.floor(place / 100) end
local function candies_of(chunk, place)
    if not seen('candies', chunk, place) then return nil end
    local stored = redis.call('HGET', candies_at(chunk, place), place)
    is_damaged = is_damaged or not stored
    if not stored then return nil end
    local count, cost = stored:match('^(%d+):(%d+)$')
    return {candies = count, candy_cost = cost}
end
for i = 5, #ARGV, DELTA_WIDTH do
    local kind, chunk, destination, day, day_of_change, publisher, places, amount, tax, pet_tax, discount, pets, infants,
        promotions, points, bonus, firsts, candy_count, price, settled_at, occurred_at, reason =
        unpack(ARGV, i, i + DELTA_WIDTH - 1)
    if kind == 'rejected' then
        if first_time(kind, chunk, places) then
            sum(chunk, 'rejected', 1)
            sum(chunk, 'times', settled_at)
            local statistics = {rejected = 1}
            if reason ~= '' then statistics[REASON_PREFIX .. reason] = 1 end
            add(publisher_of(chunk, places, publisher, false), destination, day, 1, statistics)
        end
    elseif kind == 'candies' then
        -- A replay applies today's age limit, which must not change past months when only their taxes are missing.
        local is_unwanted = reason == 'replayed' and get('why') == TAXES_ARE_MISSING
        if not is_unwanted and first_time(kind, chunk, places) then
            redis.call('HSET', candies_at(chunk, places), places, candy_count .. ':' .. amount)
            if seen('confirmed', chunk, places) and not seen('cancelled', chunk, places) then
                add(publisher_of(chunk, places, '', true), destination, day, 1, candies_of(chunk, places))
            end
        end
    elseif kind == 'part' then
        local part = tonumber(chunk)
        if field('first') <= part and part <= field('last') and is_new_part(destination, part) then
            redis.call('HINCRBY', C, 'left', '-' .. amount)
            redis.call('HSET', C, 'moved_at', now())
        end
    else
        local _, bookings = places:gsub('%d+', '')
        local statistics = {bookings = bookings, collected = amount, tax = tax + pet_tax, discounts = discount, pets = pets,
            infants = infants, promotions = promotions, points = points}
        local is_one = not are_several(places)
        local candies = is_one and candies_of(chunk, places)
        local is_cancelled = is_one and seen('cancelled', chunk, places)
        local from = publisher_of(
            chunk, places, publisher, is_cancelled or is_one and seen('confirmed', chunk, places))
        if kind == 'cancelled' and not is_cancelled then
            first_time('cancelled', chunk, places)
            sum(chunk, 'cancelled', 1)
            sum(chunk, 'times', occurred_at)
            add(from, destination, day, 1, {cancelled = 1, cancelled_amount = amount})
            add(from, destination, day_of_change, 1, {refunds = 1, refunded = amount})
            if seen('confirmed', chunk, places) then
                add(from, destination, day, -1, statistics)
                if candies then add(from, destination, day, -1, candies) end
            end
            is_cancelled = true
        end
        if first_time('confirmed', chunk, places) then
            sum(chunk, 'confirmed', bookings)
            sum(chunk, 'prices', price)
            sum(chunk, 'times', settled_at)
            if firsts ~= '0' then
                add(from, destination, day, 1, {points = bonus})
                if not is_test(destination) then redis.call('INCRBY', p .. 'customers', firsts) end
            end
            if not is_cancelled then
                add(from, destination, day, 1, statistics)
                if candies then add(from, destination, day, 1, candies) end
            end
        end
        -- The ledger's taxes have their own bits, so that a replay adds them to the events that release 2.0 has counted.
        if first_time('taxed_sale', chunk, places) then
            add(from, destination, day, 1, {taxed_sales = bookings, sold_tax = tax, sold_pet_tax = pet_tax})
        end
        if kind == 'cancelled' and first_time('taxed_refund', chunk, places) then
            add(from, destination, day_of_change, 1, {taxed_refunds = 1, refunded_tax = tax, refunded_pet_tax = pet_tax})
        end
    end
end
if is_damaged then
    begin(tonumber(ARGV[1]), true)
    redis.call('HSET', C, 'wanted', 'candies are missing in Redis')
    return with_version{refusal = false}
end
for chunk, kinds in pairs(sums) do
    redis.call('ZADD', p .. 'chunks', chunk, chunk)
    for kind, amount in pairs(kinds) do redis.call('HINCRBY', p .. 'sums:' .. chunk, kind, whole(amount)) end
end
for publisher, days in pairs(changes) do
    for day, destinations in pairs(days) do
        for destination, statistics in pairs(destinations) do write(publisher, day, destination, statistics) end
    end
end
redis.call('HINCRBY', C, 'batches', 1)
return with_version{refusal = false}
