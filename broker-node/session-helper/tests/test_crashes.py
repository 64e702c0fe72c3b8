"""What a real X server leaves behind."""

from pathlib import Path

from harness import DisplayTest
from usher_session.crashes import XServer


class XServerTest(DisplayTest):
    def test_a_crash_is_noticed_although_the_server_closed_files_while_they_were_listed(self):
        # Each look makes a connection, which the server closes during the look or the next one.
        looks = [XServer(self.display) for _ in range(2000)]
        self.addCleanup(Path(f"/tmp/.X11-unix/X{self.display}").unlink, missing_ok=True)
        self.server.kill()
        self.server.wait()
        self.assertEqual(0, sum(not look.has_crashed() for look in looks))
