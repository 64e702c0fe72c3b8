package io.usher.node.api.application;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts look for a program only where the command line leaves no doubt about it. */
class CommandProgramTest {

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '^', textBlock = """
            libreoffice --writer => libreoffice
            '/opt/My App/start' -x => /opt/My App/start
            /opt/My\\ App/start => /opt/My App/start
            LANG=C env A="b c" ledger => ledger
            cd '/opt/a b' && exec ledger | logger => ledger
            """)
    void findsTheProgram(String commandLine, String program) {
        assertThat(CommandProgram.of(commandLine)).contains(program);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                " ", "$HOME/start", "~/start", "./start", "cd /opt; start", ". /etc/profile && start",
                        "PATH=/opt start",
                "A=$(cat b c) start", "env -i start", "a;b", "(start)", "'open", "if true; then a; fi", "/opt/*/start"
            })
    void doesNotGuess(String commandLine) {
        assertThat(CommandProgram.of(commandLine)).isEmpty();
    }
}
