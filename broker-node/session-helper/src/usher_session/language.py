"""The user's language, for programs that the agent starts with its own locale."""

import re

from .environment import variables_of
from .messages import language_of, locale_of
from .processes import output_of

# On the root window, where it lasts as long as the session.
_PROPERTY = "_USHER_LANGUAGE"


def save_portal_language(code: str) -> None:
    if not re.fullmatch("[a-z]{2}", code):
        raise ValueError("expected a language code of two letters")
    if output_of(["xprop", "-root", "-f", _PROPERTY, "8s", "-set", _PROPERTY, code]) is None:
        raise OSError("xprop could not save the language")


def user_language() -> str:
    """The language of the last tab that showed $DISPLAY, or else that of the programs on it."""
    if saved := re.search(r'= "(\w+)"', output_of(["xprop", "-root", _PROPERTY]) or ""):
        return language_of({"LANG": saved[1]})
    for pid in re.findall(r"^0x\w+ +\S+ +(\d+)", output_of(["wmctrl", "-lp"]) or "", re.MULTILINE):
        variables = variables_of(int(pid))
        if locale_of(variables).partition(".")[0] not in ("C", "POSIX"):
            return language_of(variables)
    return "en"
