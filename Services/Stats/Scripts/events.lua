-- Finds out which events have been counted. These functions are prepended to the scripts that need them.
local CHUNK_SIZE = PART_SIZE * PARTS_OF_CHUNK

-- The number of set bits from one place to another. Redis 6 counts whole bytes only.
local function count_bits(key, from, to)
    local first_byte, last_byte = math.floor(from / 8), math.floor(to / 8)
    local count = redis.call('BITCOUNT', key, first_byte, last_byte)
    for place = first_byte * 8, from - 1 do count = count - redis.call('GETBIT', key, place) end
    for place = to + 1, last_byte * 8 + 7 do count = count - redis.call('GETBIT', key, place) end
    return count
end
-- The chunks from one to another that may have events, as the keys of a table. Booking numbers can skip thousands of
-- chunks, so they are taken from an index. Statistics that are older than the index have consecutive chunks instead.
local function chunks_between(first, last)
    local p, chunks = prefix(), {}
    for _, chunk in ipairs(redis.call('ZRANGEBYSCORE', p .. 'chunks', first, last)) do chunks[tonumber(chunk)] = true end
    for chunk = first, last do
        if redis.call('EXISTS', p .. 'seen:confirmed:' .. chunk, p .. 'seen:rejected:' .. chunk) == 0 then break end
        chunks[chunk] = true
    end
    return chunks
end
-- The number of counted events of one kind in a range of booking numbers.
local function count_events(kind, first, last)
    local size, count = CHUNK_SIZE, 0
    if first > last then return 0 end
    for chunk in pairs(chunks_between(math.floor(first / size), math.floor(last / size))) do
        local from, to = math.max(0, first - chunk * size), math.min(size - 1, last - chunk * size)
        count = count + count_bits(prefix() .. 'seen:' .. kind .. ':' .. chunk, from, to)
    end
    return count
end
local function count_outcomes(first, last)
    return count_events('confirmed', first, last) + count_events('rejected', first, last)
end
-- The number of events that were counted without the ledger's taxes, and the first and last chunk that has such events.
local function untaxed_events(last_booking)
    local count, first, last = 0, math.huge, 0
    for chunk in pairs(chunks_between(0, math.floor(last_booking / CHUNK_SIZE))) do
        local function seen(kind) return redis.call('BITCOUNT', prefix() .. 'seen:' .. kind .. ':' .. chunk) end
        local untaxed = seen('confirmed') - seen('taxed_sale') + seen('cancelled') - seen('taxed_refund')
        if untaxed > 0 then count, first, last = count + untaxed, math.min(first, chunk), math.max(last, chunk) end
    end
    return count, first, last
end
-- The lowest booking number whose outcome or cancellation may not be counted; nil if all are counted. 'outcomes' are
-- RecentOutcomes as 'FIRST LAST DECIDED CANCELLED…'.
local function first_missing_event(outcomes)
    local recent, missing = {}, nil
    for value in outcomes:gmatch('%d+') do recent[#recent + 1] = tonumber(value) end
    if #recent == 0 then return nil end
    if count_outcomes(recent[1], recent[2]) < recent[3] then missing = recent[1] end
    local cancelled = prefix() .. 'seen:cancelled:'
    for i = 4, #recent do
        local chunk, place = math.floor(recent[i] / CHUNK_SIZE), recent[i] % CHUNK_SIZE
        if redis.call('GETBIT', cancelled .. chunk, place) == 0 then missing = math.min(missing or recent[i], recent[i]) end
    end
    return missing
end
