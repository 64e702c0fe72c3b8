"""The session helper: opens applications and the desktop in one X session, and tells the agent what is running."""

from pathlib import Path

# The folder with the helper's scripts and configuration files.
FOLDER = Path(__file__).resolve().parent.parent
