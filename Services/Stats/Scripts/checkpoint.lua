-- Reconciles the statistics with a checkpoint. ARGV:
--   1-2  the highest generation that the caller has seen, and its batches
--   3-6  the checkpoint's number, time, last booking, and number of unpublished events
--   7    how long a chunk must be unchanged before it is compared, in ms
--   8    how long a rebuild may stall before it is requested again, in ms
--   9    the age limit for candies; -1 until candy-accounting has added it
--   10   when booking-intake last found a loss; 0 for never
--   11   the gaps in the booking numbers, such as '51-40050 40100-80099'
--   12   the database's currency; empty if the checkpoint does not name it
--   13   the RecentOutcomes as 'FIRST LAST DECIDED CANCELLED…'; empty if there are none
--   14   the caller's virtual host
--   15   1 if the checkpoint comes directly from booking-intake and is delivered for the first time, else 0
--   16   the observation period of series.lua, in ms
-- Then nine for each chunk: its number, three counts, two sums, its latest change, the number of passengers below the
-- age limit, and the time of the first of their confirmations.
--
-- Returns a CheckpointResult.
begin_if_empty(tonumber(ARGV[1]))
local generation, batches, number, made_at = tonumber(ARGV[1]), tonumber(ARGV[2]), tonumber(ARGV[3]), ARGV[4]
local last, waiting, quiet, stall_timeout = tonumber(ARGV[5]), tonumber(ARGV[6]), tonumber(ARGV[7]), tonumber(ARGV[8])
local max_age, knows_candies = ARGV[9], ARGV[9] ~= '-1'
local last_part = math.floor(last / PART_SIZE)
local is_first_delivery, observation_period = ARGV[15] == '1', tonumber(ARGV[16])
local lost_at = observe(ARGV[14], number, tonumber(made_at), is_first_delivery, observation_period)
local function reply(from, to, why)
    return with_version{
        missing = field('left'), must_sweep = get('sweep') and 1 or 0, lost_at = lost_at,
        rebuild = from and named{first = from, last = to, reason = why} or false}
end
local function want(why, from_nothing)
    begin(generation, from_nothing)
    redis.call('HSET', C, 'wanted', why)
end
local function ask(from, to, why)
    for _, key in ipairs(redis.call('SMEMBERS', prefix() .. 'replayed')) do redis.call('DEL', key) end
    redis.call('DEL', prefix() .. 'replayed', prefix() .. 'replayed:bookings', prefix() .. 'replayed:candies')
    redis.call('HSET', C, 'first', from, 'last', to, 'left', 2 * (to - from + 1), 'asked', number,
        'asked_at', made_at, 'moved_at', now(), 'tries', 0, 'why', why)
    redis.call('HDEL', C, 'wanted')
    return reply(from, to, why)
end
-- Whether a booking was counted whose number PostgreSQL has skipped.
local function has_lost_booking()
    for first, last in ARGV[11]:gmatch('(%d+)%-(%d+)') do
        if count_outcomes(tonumber(first), tonumber(last)) > 0 then return true end
    end
    return false
end

-- Whether Redis has had more than an unchanged chunk for some time. A delayed checkpoint also shows a surplus, but the
-- next checkpoint then has a later change.
local function has_lasting_surplus(key, changed_at)
    local of, since = unpack(redis.call('HMGET', key, 'surplus_of', 'surplus_at'))
    if tonumber(of or -1) == changed_at then return math.abs(now() - since) >= quiet end
    redis.call('HSET', key, 'surplus_of', whole(changed_at), 'surplus_at', now())
    return false
end

local function record_restart()
    local id = run_id()
    if not id or id == get('run_id') then return end
    if get('run_id') then redis.call('HSET', C, 'restarted', number, 'missed_at', now()) end
    redis.call('HSET', C, 'run_id', id)
end
-- Like 'first_missing_event', but ignores events that are merely late. Only a restart or a failover loses Redis's latest
-- writes, and the same events must stay missing without a backlog. A checkpoint's events are already 'quiet' ms late.
local CHECKS_AFTER_RESTART, MAX_LATENESS = 3, 19000
local function first_lost_event(is_settled)
    local missing = first_missing_event(get('missed') or '')
    if missing then
        if not is_settled or waiting > 0 then redis.call('HSET', C, 'missed_at', now()) end
        return quiet + math.abs(now() - field('missed_at')) >= MAX_LATENESS and missing or nil
    end
    redis.call('HDEL', C, 'missed')
    if get('restarted') and number < field('restarted') + CHECKS_AFTER_RESTART and first_missing_event(ARGV[13]) then
        redis.call('HSET', C, 'missed', ARGV[13], 'missed_at', now())
    end
end

-- No rebuild can succeed while another installation counts its events too. Afterwards, none of the data can be trusted.
if get('shared_at') then
    if not is_first_delivery or age(field('shared_at')) < observation_period then return reply() end
    redis.call('HDEL', C, 'shared_at', 'shared_by', 'checkpoint', 'made_at', 'zone', 'zone_since', 'currency',
        'candy_max_age', 'went_back_at', 'restarted')
    want('another installation has used this Redis database', true)
    generation, batches = field('generation'), 0
end
local is_behind = field('generation') < generation
    or field('generation') == generation and field('batches') < batches
-- Both time and number must be older, since the clock may have been set back.
local is_older = tonumber(made_at) < field('made_at') and number <= field('checkpoint')
if is_behind then
    want('Redis went back in time', false)
elseif is_older then
    return reply()
elseif number < field('checkpoint') or number == field('checkpoint') and made_at ~= get('made_at')
    or has_lost_booking() then
    redis.call('HSET', C, 'lost_at', now(), 'went_back_at', ARGV[10])
    want('PostgreSQL went back in time', true)
elseif tonumber(ARGV[10]) > field('went_back_at') then
    redis.call('HSET', C, 'went_back_at', ARGV[10])
    if get('checkpoint') then want('PostgreSQL went back in time', true) end
elseif get('checkpoint') and number > field('checkpoint') + 5 then
    want('checkpoints are missing in Redis', false)
end
if ARGV[12] ~= '' and not is_older then
    local stored = currency()
    if stored and stored ~= ARGV[12] then want('the amounts in Redis were in ' .. stored, true) end
    redis.call('HSET', C, 'currency', ARGV[12])
end
-- After an outage, events get the same time to arrive as after a change. A second long pause in a row is no outage,
-- because a slow installation must still be audited.
local follows_outage = get('made_at') ~= get('backlog_at') and math.abs(made_at - field('made_at')) > 2 * quiet
if follows_outage or waiting > 1000 then redis.call('HSET', C, 'backlog_at', made_at) end
if not is_older then redis.call('HSET', C, 'checkpoint', number, 'made_at', made_at) end
local is_settled = math.abs(made_at - field('backlog_at')) >= quiet
record_restart()
if knows_candies and get('candy_max_age') ~= max_age then
    redis.call('HSET', C, 'candies_since', get('candy_max_age') and made_at or 0, 'candy_max_age', max_age)
end

local why = get('wanted')
if why then
    if last == 0 then
        redis.call('HDEL', C, 'wanted')
        return reply()
    end
    -- The first checkpoint may predate the loss, and so miss the last bookings that had been counted.
    if not get('wanted_at') then redis.call('HSET', C, 'wanted_at', number) end
    if number <= field('wanted_at') then return reply() end
    return ask(0, last_part, why)
end
if field('left') > 0 then
    local is_stuck = now() - field('moved_at') > stall_timeout * 2 ^ field('tries')
    if is_stuck then
        redis.call('HINCRBY', C, 'tries', 1)
        redis.call('HSET', C, 'moved_at', now())
    end
    -- A redelivered checkpoint: its first handler may have died before it requested the rebuild.
    local is_again = number == field('asked') and not knows_candies
    if not is_stuck and not is_again then return reply() end
    return reply(field('first'), field('last'), get('why'))
end
local lost = first_lost_event(is_settled)
if lost then
    begin(generation, false)
    return ask(math.floor(math.min(lost, last) / PART_SIZE), last_part, 'Redis has lost its latest events')
end
for i = 17, #ARGV, 9 do
    local chunk, changed_at, children, confirmed_from =
        tonumber(ARGV[i]), tonumber(ARGV[i + 6]), tonumber(ARGV[i + 7]), tonumber(ARGV[i + 8])
    local key = prefix() .. 'sums:' .. chunk
    local sums = redis.call('HMGET', key, 'confirmed', 'rejected', 'cancelled', 'prices', 'times')
    local differs, has_surplus = false, false
    for j = 1, 3 do has_surplus = has_surplus or tonumber(sums[j] or 0) > tonumber(ARGV[i + j]) end
    for j = 1, 5 do differs = differs or tonumber(sums[j] or 0) ~= tonumber(ARGV[i + j]) end
    if knows_candies and confirmed_from >= field('candies_since') then
        differs = differs or with_candies(chunk) < children
    end
    local is_quiet = is_settled and changed_at + quiet <= tonumber(made_at)
    if differs and is_quiet and (not has_surplus or has_lasting_surplus(key, changed_at)) then
        local from = chunk * PARTS_OF_CHUNK
        local to = math.min(from + PARTS_OF_CHUNK - 1, last_part)
        local was_rebuilt = field('asked_at') >= changed_at + stall_timeout
            and field('first') <= from and field('last') >= to
        if not was_rebuilt then
            begin(generation, false)
            return ask(from, to, 'chunk ' .. chunk .. ' differs')
        elseif now() - field('base') > stall_timeout then
            want('chunk ' .. chunk .. ' differs after its replay', true)
            return reply()
        end
    end
end
-- A replay adds the taxes to the events that release 2.0 has counted. It waits while the number of those events grows,
-- because a replica of 2.0 would also take some of the replayed parts.
if is_first_delivery and not get('missed') then
    local untaxed, first_chunk, last_chunk = untaxed_events(last)
    local is_growing = untaxed > field('untaxed')
    redis.call('HSET', C, 'untaxed', untaxed)
    if untaxed > 0 and not is_growing then
        begin(generation, false)
        local to = math.min((last_chunk + 1) * PARTS_OF_CHUNK - 1, last_part)
        return ask(first_chunk * PARTS_OF_CHUNK, to, TAXES_ARE_MISSING)
    end
end
return reply()
