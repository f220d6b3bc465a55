"""mail_server.py [CERTIFICATE KEY PASSWORD_FILE]: runs aiosmtpd on loopback until standard input ends.

Prints its port, and then each message, as lines of JSON. With the files, it requires STARTTLS and that password, and offers
the mechanisms that Exchange does.
"""
import asyncio
import email.policy
import json
import pathlib
import ssl
import sys

from aiosmtpd.smtp import SMTP, AuthResult


class Printer:
    async def handle_DATA(self, server, session, envelope):
        message = email.message_from_bytes(envelope.content, policy=email.policy.strict)
        seen = {"to": envelope.rcpt_tos, "headers": dict(message), "body": message.get_content()}
        print(json.dumps(seen), flush=True)
        return "250 OK"

    async def auth_GSSAPI(self, server, args):
        return AuthResult(success=False, handled=False)

    auth_NTLM = auth_GSSAPI


def with_sign_in(certificate, key, password_file):
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate, key)
    password = pathlib.Path(password_file).read_bytes().strip()

    def check(server, session, envelope, mechanism, given):
        return AuthResult(success=given.password == password, handled=False)

    return {"tls_context": tls, "require_starttls": True, "auth_required": True, "authenticator": check,
            "auth_exclude_mechanism": ["PLAIN"]}


async def main():
    options = with_sign_in(*sys.argv[1:]) if sys.argv[1:] else {}
    server = await asyncio.get_running_loop().create_server(lambda: SMTP(Printer(), hostname="localhost", **options), "127.0.0.1", 0)
    print(server.sockets[0].getsockname()[1], flush=True)
    await asyncio.to_thread(sys.stdin.read)


asyncio.run(main())
