"""A proxy before the broker of AMQP_URL that breaks one thing, once: proxy.py FAULT FOLDER

It writes its URL to FOLDER/url, and makes FOLDER/happened at the fault. With `away` it refuses every connection, and
with `tls` it breaks nothing but speaks TLS.
"""

import asyncio
import json
import os
import re
import socket
import ssl
import sys
import time
import urllib.parse
import urllib.request

fault, folder = sys.argv[1:]
broker = urllib.parse.urlsplit(os.environ["AMQP_URL"].split(",")[0])
REQUEST = re.compile(rb"(?s)\x08bookings.booking\.(request|group)")
ACK, NACK = b"\x00\x3c\x00\x50", b"\x00\x3c\x00\x78"
published = done = False


def happened():
    global done
    done = True
    open(f"{folder}/happened", "w").close()


def close_by_management(port):
    address = urllib.parse.urlsplit(os.environ["ADMIN_URL"])
    login = urllib.request.HTTPPasswordMgrWithDefaultRealm()
    login.add_password(None, address.geturl(), broker.username or "guest", broker.password or "guest")
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPBasicAuthHandler(login))
    while True:  # until the management has noticed the connection
        for connection in json.load(opener.open(f"{address.geturl()}/api/connections")):
            if connection.get("peer_port") == port:
                name = urllib.parse.quote(connection["name"], safe="")
                url = f"{address.geturl()}/api/connections/{name}"
                opener.open(urllib.request.Request(url, method="DELETE"))
                return
        time.sleep(0.1)


async def upwards(reader, writer):
    global published
    while data := await reader.read(65536):
        if not done and not published and REQUEST.search(data):
            published = True
            if fault == "closed":
                port = writer.get_extra_info("sockname")[1]
                await asyncio.get_running_loop().run_in_executor(None, close_by_management, port)
                happened()
                continue  # the request never gets there
        if fault == "misdirected" and published and not done and b"amq.gen-" in data:
            data = data.replace(b"amq.gen-", b"nowhere-")  # in the request's reply_to
            happened()
        writer.write(data)
    writer.close()


async def downwards(reader, writer, server):
    while data := await reader.read(65536):
        if published and not done:
            if fault == "unconfirmed" and ACK in data or fault == "unanswered" and b'confirmed"' in data:
                happened()
                server.close()
                break
            if fault == "unconfirmed":
                continue
            if fault == "nacked" and ACK in data:
                data = data.replace(ACK, NACK, 1)
                happened()
        writer.write(data)
    writer.close()


async def serve(reader, writer):
    from_broker, to_broker = await asyncio.open_connection(broker.hostname, broker.port or 5672)
    await asyncio.gather(upwards(reader, to_broker), downwards(from_broker, writer, to_broker), return_exceptions=True)


async def main():
    tls = None
    if fault == "tls":
        tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
        tls.load_cert_chain(f"{folder}/server.pem", f"{folder}/server.key")
    port = socket.socket()
    port.bind(("127.0.0.1", 0))
    if fault != "away":
        await asyncio.start_server(serve, sock=port, ssl=tls)
    login, at, _ = broker.netloc.rpartition("@")
    netloc = f"{login}{at}127.0.0.1:{port.getsockname()[1]}"
    with open(f"{folder}/url.new", "w") as file:
        file.write(broker._replace(scheme="amqps" if tls else "amqp", netloc=netloc).geturl())
    os.rename(f"{folder}/url.new", f"{folder}/url")
    await asyncio.Event().wait()


asyncio.run(main())
