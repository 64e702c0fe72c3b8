"""Runs the session helper. The usher-session script passes the agent's socket and the desktop's start script."""

import logging
import sys

from usher_session.session import Session

logging.basicConfig(format="usher-session: %(message)s", level=logging.INFO)
Session(socket_path=sys.argv[1], desktop_script=sys.argv[2]).run()
