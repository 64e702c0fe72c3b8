"""Runs the session helper. The usher-session script passes the agent's socket and the desktop's start script."""

import logging
import os
import sys
from logging.handlers import RotatingFileHandler

from usher_session.session import Session

MAX_LOG_BYTES = 64 * 1024

# sesman discards standard error. If the file cannot be written, the session works without it.
log = RotatingFileHandler(os.path.expanduser("~/.usher-session.log"), maxBytes=MAX_LOG_BYTES, backupCount=1, delay=True)
logging.basicConfig(format="%(asctime)s %(message)s", level=logging.INFO, handlers=[log])
sys.excepthook = lambda _type, error, _traceback: logging.critical("the session helper failed", exc_info=error)
Session(socket_path=sys.argv[1], desktop_script=sys.argv[2]).run()
