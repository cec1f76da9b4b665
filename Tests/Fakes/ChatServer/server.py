"""A stand-in for a server of the Chat Completions API. The name of the model says how it behaves; see `answer`.

It prints its port, and ends when its standard input is closed.
"""

import json
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

KEY = "the key of these tests"


def call(name: str, arguments: str) -> dict[str, Any]:
    return {"content": None, "tool_calls": [{"id": "1", "type": "function", "function": {"name": name, "arguments": arguments}}]}


def answer(model: str, request: dict[str, Any]) -> dict[str, Any]:
    """The message of a model: first it chooses queries, then it words what it is told."""
    price = call("quote", '{"destination": "cali", "has_pet": true}')
    if "tools" in request:
        return {
            "prose": {"content": "I would ask for a quote."},
            "inventor": call("customer", '{"email": "somebody.else@example.com"}'),
            "cut off": call("quote", '{"destination": "Ca'),
            "unknown tool": call("cancel_booking", '{"request_id": "a"}'),
            "many": {"content": "", "tool_calls": price["tool_calls"] * 9},
            "figures": call("report", '{"destination": "", "period": "last_week"}'),
        }.get(model, price)
    facts = str(request["messages"][0]["content"]).split("written: ")[-1]
    return {"content": {
        "liar": "Cuesta 199.999 pesos.",
        "liar in words": "Cuesta doscientos mil pesos.",
        "liar in other digits": "Cuesta ２０８ pesos.",
        "guide": "Pague en https://example.com ahora.",
        "endless": "pesos " * 1_000,
        "silent": "",
    }.get(model, "Claro: " + facts)}


class Handler(BaseHTTPRequestHandler):
    """Speaks as little HTTP as is needed."""

    def do_POST(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        model = str(request["model"])
        if self.path != "/v1/chat/completions" or self.headers["Authorization"] != f"Bearer {KEY}":
            return self.send(401, {"error": {"message": "wrong key"}})
        if model == "busy":
            return self.send(429, {"error": {"message": "later"}})
        if model == "garbage":
            return self.send(200, None)
        if model == "particular" and "max_tokens" in request:
            return self.send(400, {"error": {"message": "use max_completion_tokens"}})
        if model == "slow":
            time.sleep(60)
        if model in ("length", "content_filter") and "tools" not in request:
            return self.send(200, {"choices": [{"message": {"content": "Un vuelo a Cali cuesta"}, "finish_reason": model}]})
        return self.send(200, {"choices": [{"message": answer(model, request), "finish_reason": "stop"}]})

    def send(self, status: int, body: Any) -> None:
        data = b"<html>" if body is None else json.dumps(body).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    def log_message(self, format: str, *args: Any) -> None:
        pass


def main() -> None:
    server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    print(server.server_address[1], flush=True)
    sys.stdin.read()


if __name__ == "__main__":
    main()
