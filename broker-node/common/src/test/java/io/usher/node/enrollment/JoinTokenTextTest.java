package io.usher.node.enrollment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.usher.node.config.Address;
import io.usher.proto.v1.JoinToken.Purpose;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What people copy, and what becomes of it on the way. */
class JoinTokenTextTest {

    private static final JoinTokenText TOKEN = new JoinTokenText(
            Purpose.PURPOSE_BROKER,
            "bremen",
            List.of(new Address("10.0.0.1", 7400), new Address("2001:db8::7", 7400)),
            ByteString.copyFrom(new byte[32]),
            "joinTokens/812-0",
            ByteString.copyFromUtf8("hidden, I hope"));

    @Test
    void isOneLineThatSaysAllANewcomerNeeds() {
        assertThat(TOKEN.text()).matches("usher_[A-Za-z0-9_-]{100,250}");
        assertThat(JoinTokenText.parse(TOKEN.text())).isEqualTo(TOKEN);
    }

    @Test
    void aMailProgramMayBreakTheLine() {
        String text = TOKEN.text();
        assertThat(JoinTokenText.parse("  " + text.substring(0, 76) + "\r\n" + text.substring(76) + "\n"))
                .isEqualTo(TOKEN);
    }

    @Test
    void saysThatItWasMistypedOrCutAndDoesNotRepeatIt() {
        String text = TOKEN.text();
        String mistyped = text.substring(0, 40) + (text.charAt(40) == 'x' ? 'y' : 'x') + text.substring(41);
        for (String wrong :
                List.of(mistyped, text.substring(0, text.length() - 3), "usher_", text + "!", text + text)) {
            assertThatThrownBy(() -> JoinTokenText.parse(wrong))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("mistyped or incomplete")
                    .hasMessageNotContaining(text.substring(50, 60));
        }
        assertThatThrownBy(() -> JoinTokenText.parse("hello")).hasMessageContaining("begins with usher_");
    }

    @Test
    void doesNotShowItsSecretInLogs() {
        assertThat(TOKEN).hasToString("joinTokens/812-0 of site bremen for a broker");
    }

    @Test
    void isRecognizedAsMailAndChatProgramsLeaveIt() {
        String text = TOKEN.text();
        for (String pasted : List.of(
                "\u201c" + text + "\u201d",
                "`" + text + "`",
                "\u00a0" + text + "\u00a0",
                // Smart quotes in a locale that cannot decode them.
                "\ufffd\ufffd\ufffd" + text + "???",
                "> " + text.substring(0, 60) + "\u200b\n> " + text.substring(60))) {
            assertThat(JoinTokenText.isToken(pasted)).isTrue();
            assertThat(JoinTokenText.parse(pasted)).isEqualTo(TOKEN);
        }
    }
}
