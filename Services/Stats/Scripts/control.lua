-- The keys in Redis, and the functions that are prepended to every other script.
--
-- 'stats:control' is a hash. If it is missing, Redis has lost its data. Its fields:
--   generation       grows with every rebuild and reset; it is their start time in ms. A caller that expects another
--                    generation can't write, and parts of a rebuild for another generation are ignored.
--   base             the generation in which the statistics last started from nothing
--   batches          the number of batches counted. A process that has seen more knows that Redis went back in time.
--   checkpoint, made_at
--                    the number and time of the latest checkpoint
--   candy_max_age, candies_since
--                    candy-accounting's age limit, and since when it applies. Bookings that were confirmed under an
--                    earlier limit are not reconciled for candies.
--   zone, zone_since
--                    the time zone and, from format 2 on, the key format, such as 'America/Bogota 2'; and the start
--                    time of the replica that set them. A replica that started earlier with another zone or format
--                    counts nothing, so old and new versions never write to the same statistics.
--   currency         that of all amounts, as booking-intake's events and checkpoints name it. Statistics that
--                    were stored without this field are in COP. It is empty if only rejections are counted.
--   wanted, wanted_at
--                    the reason for a full rebuild, until that is requested; and the first checkpoint since
--   first, last      the range of parts of the current or latest rebuild
--   left             its missing parts: those of bookings plus those of candies
--   asked, asked_at  the number and time of the checkpoint that requested it
--   moved_at, tries  when its last part arrived, and how often it was requested again
--   lost_at          when a checkpoint last suggested that PostgreSQL lacks something that was counted
--   series:VHOST     the series of checkpoints from a virtual host, which series.lua describes
--   virtual_host     the virtual host of the latest checkpoint
--   shared_at, shared_by
--                    when another installation was last evident in this Redis database, and the two virtual hosts as a
--                    JSON array. Both are deleted when the statistics start from nothing after that installation's end.
--   went_back_at     the latest loss that booking-intake has reported in a checkpoint
--   backlog_at       the time of the latest checkpoint that followed an outage or showed a backlog of events
--   run_id, restarted
--                    the id of Redis's process at the latest checkpoint, and the first checkpoint with that id
--   missed, missed_at
--                    a checkpoint's recent outcomes, some of which are not counted after a restart; and since when
--   untaxed          the number of events that lacked the ledger's taxes at the previous checkpoint
--   sweep            the SCAN cursor for deleting the keys of earlier generations; absent if there are none
--
-- All other keys have the prefix 'stats:BASE:', where BASE is the field 'base':
--   seen:KIND:CHUNK  one bit per booking number and kind of event, 32,768 per key. Booking numbers are nearly dense
--                    between their gaps, so deduplication costs one bit per event instead of a key. The kinds 'taxed_sale'
--                    and 'taxed_refund' record that the ledger's taxes are counted, which release 2.0 does not do.
--   sums:CHUNK       the counts and checksums of these bookings, as in Swift's SettledChunk. 'surplus_at' is when the
--                    counts first exceeded those of a checkpoint, whose chunk had last changed at 'surplus_of'.
--   chunks           the chunks that have such sums, sorted
--   of:DESTINATION, day:DAY:DESTINATION, month:MONTH:DESTINATION
--                    hashes with the counters for all time, a day and a month. 'rejected:REASON' counts those of
--                    'rejected' whose reason is known.
--   all:DAY, all:MONTH
--                    their totals over all destinations
--   destinations, day:DAY, month:MONTH
--                    sets of the destinations that have such hashes
--   days, months     the days and months that have statistics, sorted by name
--   counts:YEAR:DESTINATION
--                    the bookings of each day: 32 bits per day, 31 days per month
--   publishers       a hash from the names of publishers to their numbers, 1 to MAX_PUBLISHERS
--   from:CHUNK       the publisher's number for each booking, 16 bits each; 0 for none
--   by:NUMBER:…      the statistics of one publisher: the keys from 'of:' to 'months' above
--   candies:CHUNK:N  small hashes from a booking's place in its chunk to the candies that it added. A cancellation
--                    subtracts exactly those, even if the settings have changed.
--   customers        the number of registered customers
--   replayed:KIND    one bit for each part of the current rebuild that has been counted. Each further 2^20 parts
--                    have a key 'replayed:KIND:N', and the set 'replayed' lists those.
local C = 'stats:control'
-- The reason for a replay that only adds the ledger's taxes.
local TAXES_ARE_MISSING = 'taxes are missing'
local function now()
    local time = redis.call('TIME')
    return string.format('%.0f', time[1] * 1000 + math.floor(time[2] / 1000))
end
local function whole(number) return string.format('%.0f', number) end
local function get(name) return redis.call('HGET', C, name) end
local function field(name) return tonumber(get(name) or 0) end
local function prefix() return 'stats:' .. (get('base') or '') .. ':' end

local function is_rebuilding()
    return (not get('base') or get('wanted') or get('shared_at') or field('left') > 0) and 1 or 0
end

-- The id of Redis's process; false or nil if Redis refuses INFO.
local function run_id()
    local info = redis.pcall('INFO', 'server')
    return type(info) == 'string' and info:match('run_id:(%x+)')
end

-- Converts a table to a list of names and values, which Swift reads as a ScriptResult. false becomes null.
local function named(values)
    local list = {}
    for name, value in pairs(values) do
        local n = #list
        list[n + 1], list[n + 2] = name, value
    end
    return list
end

-- Like 'named', and adds the version of the statistics.
local function with_version(values)
    values.generation, values.batches = get('generation'), field('batches')
    return named(values)
end

-- The currency of the amounts; false while no amount is counted and no checkpoint has named it.
local function currency()
    local code = get('currency')
    if code then return code ~= '' and code end
    return redis.call('EXISTS', prefix() .. 'days') == 1 and DEFAULT_CURRENCY
end

-- Begins a generation. 'after' is the highest one that the caller has seen.
local function begin(after, from_nothing)
    local generation = whole(math.max(now(), after + 1, field('generation') + 1))
    redis.call('HSET', C, 'generation', generation)
    redis.call('HDEL', C, 'left', 'asked', 'asked_at', 'wanted_at', 'missed')
    if from_nothing then
        redis.call('HSET', C, 'base', generation, 'sweep', 0)
        redis.call('HDEL', C, 'candies_since')
    end
end

local function begin_if_empty(after)
    if get('generation') then return end
    begin(after, true)
    redis.call('HSET', C, 'wanted', 'Redis is empty')
    -- This is a fresh installation, not a loss of data.
    if after == 0 then redis.call('HSET', C, 'wanted_at', 0) end
end

-- How many bookings of a chunk have candies and are not cancelled.
local function with_candies(chunk)
    local p = prefix()
    local candies, both = p .. 'seen:candies:' .. chunk, p .. 'scratch'
    redis.call('BITOP', 'AND', both, candies, p .. 'seen:cancelled:' .. chunk)
    local count = redis.call('BITCOUNT', candies) - redis.call('BITCOUNT', both)
    redis.call('DEL', both)
    return count
end
