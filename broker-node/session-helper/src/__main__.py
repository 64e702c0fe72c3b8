"""Runs the session helper. The usher-session script passes the agent's socket and the desktop's start script.

The leader of a GNOME desktop passes --gnome and the descriptor of a pipe with the keyring's password. Standard input
is then the socket of the tab's channel.
"""

import logging
import os
import socket
import sys
from logging.handlers import RotatingFileHandler

from usher_session import gnome
from usher_session.session import Session

MAX_LOG_BYTES = 64 * 1024

# sesman discards standard error. If the file cannot be written, the session works without it.
log = RotatingFileHandler(os.path.expanduser("~/.usher-session.log"), maxBytes=MAX_LOG_BYTES, backupCount=1, delay=True)
logging.basicConfig(format="%(asctime)s %(message)s", level=logging.INFO, handlers=[log])
sys.excepthook = lambda _type, error, _traceback: logging.critical("the session helper failed", exc_info=error)
if sys.argv[1] == "--gnome":
    sys.exit(gnome.run(socket.socket(fileno=0), open(int(sys.argv[2]), "rb")))
Session(socket_path=sys.argv[1], desktop_script=sys.argv[2]).run()
