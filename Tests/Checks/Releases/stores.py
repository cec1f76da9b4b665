"""Saves what an installation has in PostgreSQL and Redis as text that every supported server reads, and loads it."""

import json
import re
from pathlib import Path

from harness import Installation, psql, redis

from .releases import read_json_lines, write_json_lines, write_lines

# Comments, and what only some versions of the server or of psql know.
NOT_PORTABLE = re.compile(r"--( .*)?|\\(un)?restrict .*|SET transaction_timeout .*|")

# Strings are in hexadecimal, since they are bitmaps. A value is the arguments of the command that writes it.
SAVE = """
local keys, all = redis.call('KEYS', 'stats:*'), {}
for _, key in ipairs(keys) do
    local kind, value = redis.call('TYPE', key).ok, {}
    if kind == 'string' then
        value[1] = redis.call('GET', key):gsub('.', function(byte) return string.format('%02x', byte:byte()) end)
    elseif kind == 'hash' then
        value = redis.call('HGETALL', key)
    elseif kind == 'set' then
        value = redis.call('SMEMBERS', key)
    elseif kind == 'zset' then
        local flat = redis.call('ZRANGE', key, 0, -1, 'WITHSCORES')
        for i = 1, #flat, 2 do value[i], value[i + 1] = flat[i + 1], flat[i] end
    else
        error(key .. ' is a ' .. kind)
    end
    all[#all + 1] = {key, kind, value}
end
return cjson.encode(all)
"""
LOAD = """
local commands = {string = 'SET', hash = 'HSET', set = 'SADD', zset = 'ZADD'}
for _, entry in ipairs(cjson.decode(ARGV[1])) do
    local key, kind, value = unpack(entry)
    if kind == 'string' then value[1] = value[1]:gsub('..', function(hex) return string.char(tonumber(hex, 16)) end) end
    redis.call(commands[kind], key, unpack(value))
end
"""


def save_postgres(installation: Installation, folder: Path) -> None:
    dump = installation.servers.control("postgres", "pg_dump", "--no-owner", "--no-privileges", "-d", installation.env["DATABASE_URL"])
    write_lines(folder / "postgres.sql", (line for line in dump.split("\n") if not NOT_PORTABLE.fullmatch(line)))


def load_postgres(installation: Installation, folder: Path) -> None:
    psql(installation.env["DATABASE_URL"], (folder / "postgres.sql").read_text(encoding="utf-8"))


def save_redis(installation: Installation, folder: Path) -> None:
    write_json_lines(folder / "redis.jsonl", sorted(json.loads(redis(installation.env["REDIS_URL"], "EVAL", SAVE, "0"))))


def load_redis(installation: Installation, folder: Path) -> None:
    keys = json.dumps(read_json_lines(folder / "redis.jsonl"))
    redis(installation.env["REDIS_URL"], "-x", "EVAL", LOAD, "0", input=keys)


def figures_control(installation: Installation) -> dict[str, str]:
    """The hash `stats:control`, which says in which format the figures are, and since when."""
    flat = redis(installation.env["REDIS_URL"], "HGETALL", "stats:control").split("\n")
    return dict(zip(flat[::2], flat[1::2]))
