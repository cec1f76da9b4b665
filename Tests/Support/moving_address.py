#!/usr/bin/env python3
"""Passes each connection on to the port on loopback that a file names at that moment.

usage: moving_address.py PORT FILE BYTES_PER_SECOND
"""
import asyncio
import pathlib
import sys


async def pump(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """Passes on what one side says, until it ends."""
    try:
        while data := await reader.read(65536):
            writer.write(data)
            await writer.drain()
            await asyncio.sleep(len(data) / float(sys.argv[3]))
    except ConnectionError:
        pass
    writer.close()


async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """Connects a client with the server of the moment."""
    try:
        there = await asyncio.open_connection("127.0.0.1", int(pathlib.Path(sys.argv[2]).read_text()))
    except OSError:
        writer.close()
        return
    await asyncio.gather(pump(reader, there[1]), pump(there[0], writer))


async def main() -> None:
    """Listens until it is killed."""
    async with await asyncio.start_server(serve, "127.0.0.1", int(sys.argv[1])) as server:
        await server.serve_forever()


asyncio.run(main())
