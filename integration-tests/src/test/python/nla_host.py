"""An RDP server that requires NLA, with MIT Kerberos and GSS-NTLMSSP as its mechanisms.

After NLA it passes the connection on to a server that has only TLS. At the next port it has only TLS 1.0.
It prints a line for each password that it receives or refuses.

Usage: nla_host.py PORT BACKEND_PORT CERTIFICATE KEY, with KRB5_KTNAME and NTLM_USER_FILE in the environment.
NTLM is blocked while the file NTLM_BLOCK_FILE exists.
"""

import hashlib
import os
import select
import socket
import socketserver
import ssl
import struct
import sys
import threading

import gssapi
from asn1crypto import core, pem, x509

PORT, BACKEND_PORT = int(sys.argv[1]), int(sys.argv[2])
CERTIFICATE, KEY = sys.argv[3:5]
TLS, NLA = 1, 2
STATUS_LOGON_FAILURE = 0xC000006D
SEC_E_UNSUPPORTED_FUNCTION = 0x80090302


def fields(*names_and_types):
    """The fields of MS-CSSP are tagged in their order."""
    return [(name, kind, {"explicit": tag, "optional": True}) for tag, (name, kind) in enumerate(names_and_types)]


class NegoToken(core.Sequence):
    _fields = fields(("negoToken", core.OctetString))


class NegoData(core.SequenceOf):
    _child_spec = NegoToken


class TSRequest(core.Sequence):
    _fields = fields(
        ("version", core.Integer), ("negoTokens", NegoData), ("authInfo", core.OctetString),
        ("pubKeyAuth", core.OctetString), ("errorCode", core.Integer), ("clientNonce", core.OctetString))


class TSCredentials(core.Sequence):
    _fields = fields(("credType", core.Integer), ("credentials", core.OctetString))


class TSPasswordCreds(core.Sequence):
    _fields = fields(("domainName", core.OctetString), ("userName", core.OctetString), ("password", core.OctetString))


def read(connection, count):
    data = b""
    while len(data) < count:
        more = connection.recv(count - len(data))
        if not more:
            raise EOFError()
        data += more
    return data


def read_packet(connection):
    header = read(connection, 4)
    return header + read(connection, int.from_bytes(header[2:], "big") - 4)


def read_request(connection):
    header = read(connection, 2)
    long_length = read(connection, header[1] & 0x7F) if header[1] & 0x80 else b""
    length = int.from_bytes(long_length or header[1:], "big")
    return TSRequest.load(header + long_length + read(connection, length), strict=True).native


def send(connection, **content):
    connection.sendall(TSRequest({"version": 6, **content}).dump())


def negotiation(code, kind, protocol):
    return struct.pack("<4s2B5x2BHI", b"\3\0\0\x13", 14, code, kind, 0, 8, protocol)


def binding(direction, nonce):
    with open(CERTIFICATE, "rb") as file:
        key = x509.Certificate.load(pem.unarmor(file.read())[2]).public_key["public_key"].contents[1:]
    return hashlib.sha256(f"CredSSP {direction} Binding Hash\0".encode() + nonce + key).digest()


def authenticate(client):
    context = gssapi.SecurityContext(usage="accept")
    request = read_request(client)
    mechanism = "NTLM" if request["negoTokens"][0]["negoToken"].startswith(b"NTLMSSP") else "Kerberos"
    if mechanism == "NTLM" and os.path.exists(os.environ["NTLM_BLOCK_FILE"]):
        print("refused NTLM by policy", flush=True)
        send(client, errorCode=SEC_E_UNSUPPORTED_FUNCTION)
        raise EOFError()
    while not request["pubKeyAuth"]:
        send(client, negoTokens=[{"negoToken": context.step(request["negoTokens"][0]["negoToken"])}])
        request = read_request(client)
    try:
        if request["negoTokens"]:
            context.step(request["negoTokens"][0]["negoToken"])
        assert context.complete
    except gssapi.exceptions.GSSError:
        print("refused", mechanism, flush=True)
        send(client, errorCode=STATUS_LOGON_FAILURE)
        raise EOFError() from None
    assert context.decrypt(request["pubKeyAuth"]) == binding("Client-To-Server", request["clientNonce"])
    send(client, pubKeyAuth=context.encrypt(binding("Server-To-Client", request["clientNonce"])))
    credentials = TSCredentials.load(context.decrypt(read_request(client)["authInfo"]))["credentials"].native
    texts = [text.decode("utf-16-le") for text in TSPasswordCreds.load(credentials).native.values()]
    print("logon", mechanism, "|".join(texts), flush=True)


def relay(client):
    connect_initial = bytearray(read_packet(client))
    selected_protocol = connect_initial.index(b"Duca") + 6 + 212
    assert connect_initial[selected_protocol] == NLA
    connect_initial[selected_protocol] = TLS
    with socket.create_connection(("127.0.0.1", BACKEND_PORT)) as plain:
        plain.sendall(negotiation(0xE0, 1, TLS))
        read_packet(plain)
        with ssl._create_unverified_context().wrap_socket(plain) as backend:
            backend.sendall(connect_initial)
            while True:
                for source in select.select([client, backend], [], [])[0]:
                    data = source.recv(1 << 16)
                    if not data:
                        return
                    (backend if source is client else client).sendall(data)


class Connection(socketserver.BaseRequestHandler):
    def handle(self):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(CERTIFICATE, KEY)
        if self.server.server_address[1] != PORT:
            context.set_ciphers("DEFAULT:@SECLEVEL=0")
            context.minimum_version = context.maximum_version = ssl.TLSVersion.TLSv1
        try:
            read_packet(self.request)
            self.request.sendall(negotiation(0xD0, 2, NLA))
            with context.wrap_socket(self.request, server_side=True) as client:
                authenticate(client)
                relay(client)
        except (EOFError, OSError) as error:
            # Probes and checks leave early.
            print("ended", repr(error), flush=True)


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True


threading.Thread(target=Server(("127.0.0.1", PORT + 1), Connection).serve_forever, daemon=True).start()
Server(("127.0.0.1", PORT), Connection).serve_forever()
