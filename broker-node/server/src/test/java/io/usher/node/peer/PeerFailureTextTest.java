package io.usher.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.net.ConnectException;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

/** What an administrator reads of a broker that did not answer: the cause, not what might be one. */
class PeerFailureTextTest {

    @Test
    void namesTheAuthorityThatIsNotTrusted() {
        assertThat(why(new SSLHandshakeException(
                        "PKIX path building failed: unable to find valid certification path to requested target")))
                .contains("by a CA that is not in peer-tls.ca of this broker");
    }

    @Test
    void saysThatTheOtherBrokerDoesNotTakeTheCertificateOfThisOne() {
        assertThat(why(new SSLHandshakeException("Received fatal alert: certificate_unknown")))
                .contains("rejects the certificate of this broker");
    }

    @Test
    void saysWhatTheSystemSaysOfAConnection() {
        assertThat(why(new ConnectException("Connection refused: /127.0.0.1:7402")))
                .isEqualTo("cannot be reached: Connection refused at 127.0.0.1:7402");
    }

    @Test
    void saysWhatABrokerHasAnswered() {
        Status answer = Status.UNAVAILABLE.withDescription("this site is being created; try again when it is ready");

        assertThat(PeerFailureText.why(answer.asRuntimeException()))
                .endsWith("this site is being created; try again when it is ready");
    }

    /** As it comes from a call whose connection could not be made. */
    private static String why(Exception cause) {
        Status status = Status.UNAVAILABLE.withDescription("io exception").withCause(cause);
        return PeerFailureText.why(new CompletionException(status.asRuntimeException()));
    }
}
