"""What the user reads about screen sharing, in English or German."""

import pwd
import re
from typing import NamedTuple


class Texts(NamedTuple):
    """A pair has the text for watching, and the one for controlling."""

    question_title: str
    question: tuple[str, str]
    advice: str
    decline: str
    allow: str
    notice_title: str
    notice: tuple[str, str]
    stop: str


TEXTS = {
    "en": Texts(
        question_title="Allow remote help?",
        question=("{} from your help desk wants to see your screen.",
                  "{} from your help desk wants to see your screen and use your keyboard and mouse."),
        advice="Allow this only if you expect it. You can stop at any time.",
        decline="Decline",
        allow="Allow",
        notice_title="Your screen is shared",
        notice=("{} can see your screen.", "{} can see and control your screen."),
        stop="Stop sharing"),
    "de": Texts(
        question_title="Fernhilfe zulassen?",
        question=("{} von Ihrem Helpdesk möchte Ihren Bildschirm sehen.",
                  "{} von Ihrem Helpdesk möchte Ihren Bildschirm sehen und Ihre Tastatur und Maus verwenden."),
        advice="Lassen Sie das nur zu, wenn Sie es erwarten. Sie können die Freigabe jederzeit beenden.",
        decline="Ablehnen",
        allow="Zulassen",
        notice_title="Ihr Bildschirm ist freigegeben",
        notice=("{} kann Ihren Bildschirm sehen.", "{} kann Ihren Bildschirm sehen und steuern."),
        stop="Freigabe beenden"),
}


def display_name(identity: str) -> str:
    """Turns "user:carol" into "Carol Jones (carol)". A certificate or token may not belong to that host account."""
    name = re.sub("^[a-z]+:", "", identity)
    try:
        full_name = pwd.getpwnam(name).pw_gecos.split(",")[0].strip() if identity.startswith("user:") else ""
    except KeyError:
        return name
    return f"{full_name} ({name})" if full_name not in ("", name) and full_name.isprintable() else name
