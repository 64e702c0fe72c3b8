package io.usher.node.files;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RemoteAppTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            ||ledger                                  ; ||ledger                       ; ''
            ||ledger /year 2026                       ; ||ledger                       ; /year 2026
            notepad.exe a.txt                         ; notepad.exe                    ; a.txt
            C:\\Program Files\\A B\\x.EXE /run y.exe  ; C:\\Program Files\\A B\\x.EXE  ; /run y.exe
            "C:\\Program Files\\x.exe" "D:\\a b.txt"  ; C:\\Program Files\\x.exe       ; "D:\\a b.txt"
            %ProgramFiles(x86)%\\x\\start.cmd         ; %ProgramFiles(x86)%\\x\\start.cmd ; ''
            \\\\files\\apps\\x -n                     ; \\\\files\\apps\\x             ; -n
            """)
    void splitsAWindowsCommandLine(String commandLine, String program, String arguments) {
        assertThat(RemoteApp.of(commandLine)).contains(new RemoteApp(program, arguments));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mousepad", "/usr/bin/writer --new", "wine notepad.exe", "/opt/tool.exe", "||"})
    void leavesOtherCommandLinesAlone(String commandLine) {
        assertThat(RemoteApp.of(commandLine)).isEmpty();
    }
}
