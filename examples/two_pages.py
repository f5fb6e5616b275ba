#!/usr/bin/env python3
"""An application of two pages: what is saved through one node is read through another.

    examples/two_pages.py "host=paris dbname=app" "host=london dbname=app" [port]

Needs psycopg2, and on both nodes:

    SELECT converge.own_sequences(1, 16);    -- 2 on the other one
    CREATE TABLE notes (id bigint PRIMARY KEY DEFAULT converge.next_id(), text text);
    SELECT converge.replicate('notes');

The browser takes the session's token from page to page, in a cookie.  With it the
second page always has what was saved; /read?token=no is the same page without it.
"""
import html
import http.server
import sys
import urllib.parse
from http.cookies import BaseCookie, SimpleCookie
from typing import Any, Optional

import psycopg2

PAGE = """<!DOCTYPE html><meta charset="utf-8"><title>Notes</title>
<form method="post" action="/save"><input name="text" autofocus> <button>Save</button></form>
<p><a href="/read">Read</a> | <a href="/read?token=no">Read without the token</a></p>
%s"""


def transaction(node: str, token: Optional[str], sql: str,
                *values: str) -> tuple[list[tuple[Any, ...]], str]:
    """Run a statement on a node; returns its rows, and the token after it.

    All settings are of this transaction only, so it may be a pooler that gives
    each transaction another session of the server.
    """
    connection = psycopg2.connect(node)
    try:
        with connection, connection.cursor() as cursor:
            if token is not None:
                cursor.execute("SET LOCAL converge.session_guarantees = 'causal'")
                cursor.execute("SELECT set_config('converge.session_token', %s, true)", (token,))
            cursor.execute(sql, values)
            rows = cursor.fetchall() if cursor.description else []
        # the server says it after the COMMIT
        return rows, connection.get_parameter_status("converge.session_token") or ""
    finally:
        connection.close()


class Pages(http.server.BaseHTTPRequestHandler):
    save_node: str
    read_node: str

    def token(self) -> str:
        cookie: BaseCookie[str] = SimpleCookie(self.headers.get("Cookie", ""))
        return urllib.parse.unquote(cookie["token"].value) if "token" in cookie else ""

    def answer(self, status: int, token: Optional[str], body: str = "", location: str = "") -> None:
        data = (PAGE % body).encode()
        self.send_response(status)
        if token:
            quoted = urllib.parse.quote(token, safe="")
            self.send_header("Set-Cookie", "token=%s; HttpOnly; SameSite=Lax" % quoted)
        if location:
            self.send_header("Location", location)
        self.send_header("Content-Type", "text/html; charset=utf-8")
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    def do_POST(self) -> None:
        length = int(self.headers.get("Content-Length", 0))
        form = urllib.parse.parse_qs(self.rfile.read(length).decode())
        text = form.get("text", [""])[0]
        _, token = transaction(self.save_node, self.token(),
                               "INSERT INTO notes (text) VALUES (%s)", text)
        self.answer(303, token, location="/read")

    def do_GET(self) -> None:
        url = urllib.parse.urlparse(self.path)
        if url.path != "/read":
            self.answer(200, None)
            return
        with_token = urllib.parse.parse_qs(url.query).get("token") != ["no"]
        rows, token = transaction(self.read_node, self.token() if with_token else None,
                                  "SELECT text FROM notes ORDER BY id")
        notes = "".join("<li>%s</li>" % html.escape(text or "") for (text,) in rows)
        self.answer(200, token if with_token else None, "<ul>%s</ul>" % notes)

    def log_message(self, format: str, *args: object) -> None:
        pass


if __name__ == "__main__":
    if len(sys.argv) not in (3, 4):
        sys.exit(__doc__)
    Pages.save_node, Pages.read_node = sys.argv[1:3]
    port = int(sys.argv[3]) if len(sys.argv) == 4 else 8000
    server = http.server.ThreadingHTTPServer(("127.0.0.1", port), Pages)
    print("http://127.0.0.1:%d/" % server.server_port, flush=True)
    server.serve_forever()
