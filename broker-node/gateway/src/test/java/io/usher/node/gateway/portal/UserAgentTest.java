package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserAgentTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Mozilla/5.0 (Windows NT 10.0; Win64; x64) Chrome/140.0.0.0 Edg/140.0.0.0  | Windows
            Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) Version/18.0 Safari/605.1 | macOS
            Mozilla/5.0 (X11; Ubuntu; Linux x86_64; rv:140.0) Firefox/140.0           | Linux
            Mozilla/5.0 (Linux; Android 10; K) Chrome/140.0.0.0 Mobile                | Android
            Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) Mobile/15E148      | iOS
            Mozilla/5.0 (X11; CrOS x86_64 14541.0.0) Chrome/140.0.0.0                 | ChromeOS
            curl/8.14.1                                                               | ''
            """)
    void namesTheOperatingSystem(String header, String expected) {
        assertThat(UserAgent.operatingSystem(header)).isEqualTo(expected);
    }
}
