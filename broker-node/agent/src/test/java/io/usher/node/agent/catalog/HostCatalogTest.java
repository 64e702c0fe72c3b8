package io.usher.node.agent.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.proto.v1.ApplicationAnswer.Entry;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which .desktop files count, and what becomes of their commands and icons. */
class HostCatalogTest {
    private static final String EDITOR = "[Desktop Entry]\nType=Application\nName=My Editor\nExec=edit\nIcon=edit\n";

    @TempDir
    private Path root;

    @BeforeEach
    void installPrograms() throws IOException {
        program("edit", "printf '[%s]' \"$@\"");
        program("xterm", "");
        program("env", "");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '^', textBlock = """
            edit %U => edit
            edit  --file=%f %d   -n => edit --file= -n
            edit %i --title %c => edit --icon edit --title 'My Editor'
            edit --zoom 100%% %%f => edit --zoom 100% %f
            "edit" "two words" "" => edit 'two words' ''
            edit a\\sb => edit a b
            edit https://wiki.example/Team%20Pages/%c3%a4%D0%9F => edit https://wiki.example/Team%20Pages/%c3%a4%D0%9F
            edit --app=https://wiki.example/a%%20b?q=%u => edit '--app=https://wiki.example/a%20b?q='
            edit 'legacy quotes' => edit 'legacy quotes'
            env WINEPREFIX="/opt/a b" edit => env 'WINEPREFIX=/opt/a b' edit
            env -u gone --unset gone -i -- A=b edit => env -u gone --unset gone -i -- A=b edit
            env PATH=/opt/bin elsewhere => env PATH=/opt/bin elsewhere
            env -S "edit -n" => env -S 'edit -n'
            edit a;b $HOME * => edit 'a;b' '$HOME' '*'
            edit run --file-forwarding org.gimp.GIMP @@u %U @@ => edit run --file-forwarding org.gimp.GIMP
            """)
    void turnsExecIntoACommandLine(String exec, String commandLine) throws IOException {
        write("usr/applications/a.desktop", EDITOR + "Exec=" + exec);

        assertThat(catalog().entries()).extracting(Entry::getCommandLine).containsExactly(commandLine);
    }

    @Test
    void aShellPassesTheArgumentsThatTheFileMeans() throws Exception {
        write("usr/applications/a.desktop", EDITOR + """
                Name=It's `id` $(id)
                Exec=edit "a\\\\\\\\b" "\\\\$x \\\\"q\\\\"" %c
                """);
        ProcessBuilder shell =
                new ProcessBuilder("/bin/sh", "-c", catalog().entries().get(0).getCommandLine());
        shell.environment().put("PATH", root.resolve("bin").toString());

        assertThat(shell.start().getInputStream()).hasContent("[a\\b][$x \"q\"][It's `id` $(id)]");
    }

    @Test
    void findsAnEntryInAStartMenuOfWine() throws IOException {
        Path file = write("usr/applications/wine/Programs/Acme Software/Acme Suite/Tools/Ledger.desktop", EDITOR);
        Files.createSymbolicLink(file.resolveSibling("loop"), root.resolve("usr/applications"));

        assertThat(catalog().entries())
                .extracting(Entry::getId)
                .containsExactly("wine-Programs-Acme Software-Acme Suite-Tools-Ledger");
    }

    @Test
    void honoursTerminalAndPath() throws IOException {
        Path folder = Files.createDirectory(root.resolve("my app"));
        write("usr/applications/a.desktop", EDITOR + "Terminal=true\nPath=" + folder + "\nExec=edit -x %F");

        assertThat(catalog().entries().get(0).getCommandLine()).isEqualTo("cd '" + folder + "' && xterm -e edit -x");

        Files.delete(root.resolve("bin/xterm"));
        assertThat(catalog().entries()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Type=Link", "Hidden=true", "NoDisplay=true", "NoDisplay=1", "OnlyShowIn=XFCE;", "TryExec=gone",
                        "Exec=gone",
                "Exec=", "Exec=%U", "Exec=edit \"open", "Exec=edit %z", "Exec=edit \"a\\nb\"", "Exec=A=b edit", "Name=",
                "Name=\u001b[2J", "Exec=edit \u202eabc", "Icon=/a\0b"
            })
    void skipsAFileWith(String line) throws IOException {
        write("usr/applications/bad.desktop", EDITOR + line);
        write("usr/applications/good.desktop", EDITOR + "TryExec=edit\nNoDisplay=false");

        assertThat(catalog().entries()).extracting(Entry::getId).containsExactly("good");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", textBlock = """
            Exec=edit --zoom 100% => Exec has an unknown field code; write %% for a percent sign
            Exec=gone => its program is not installed
            Exec=env A=b gone => its program is not installed
            Exec=/usr/bin/env -u A env B=c /opt/gone edit => its program is not installed
            Exec=env PATH=/opt/bin /opt/gone => its program is not installed
            Exec=env A=b %U => Exec names no program
            Path=/opt/gone => the folder in Path does not exist
            Type=application => it has no [Desktop Entry] group with Type=Application
            """)
    void saysWhyItSkipsAFileUnlessThatIsHiddenOnPurpose(String line, String reason) throws IOException {
        write("usr/applications/bad.desktop", EDITOR + line);
        write("usr/applications/hidden.desktop", EDITOR + "NoDisplay=true\n" + line);

        assertThat(catalog().skipped())
                .extracting(file -> file.getId() + ": " + file.getReason())
                .containsExactly("bad: " + reason);
    }

    @ParameterizedTest
    @ValueSource(ints = {128, 512, 1100})
    void scalesALargePngUntilItFits(int width) throws IOException {
        BufferedImage noise = new BufferedImage(width, width / 2, BufferedImage.TYPE_INT_ARGB);
        int[] reds = new Random(1)
                .ints((long) width * width)
                .map(bits -> bits | 0xc0c00000)
                .toArray();
        noise.setRGB(width / 8, 0, width * 3 / 4, width / 2, reds, 0, width);
        ImageIO.write(noise, "png", write("usr/pixmaps/edit.png", "").toFile());
        write("usr/applications/a.desktop", EDITOR);

        assertThat(catalog().entries().get(0).getHasIcon()).isTrue();
        byte[] png = catalog().icon("a").orElseThrow();
        BufferedImage icon = ImageIO.read(new ByteArrayInputStream(png));
        assertThat(png.length).isLessThanOrEqualTo(16 << 10);
        assertThat(icon.getWidth()).isBetween(64, 128).isEqualTo(2 * icon.getHeight());
        assertThat(icon.getRGB(0, 0) >>> 24).as("opacity of the margin").isZero();
        assertThat((icon.getRGB(30, 15) >> 16) & 0xff).as("red").isGreaterThanOrEqualTo(0xc0);
    }

    @Test
    void takesAnIconFromADesktopsThemeIfTheApplicationHasNone() throws IOException {
        write("usr/applications/a.desktop", EDITOR);
        png("usr/icons/Tango/128x128/apps/edit.png", 128, 100);
        assertThat(catalog().entries().get(0).getHasIcon()).isTrue();
        assertThat(iconWidth()).contains(128);

        png("usr/pixmaps/edit.png", 48, 100);
        assertThat(iconWidth()).contains(48);
    }

    @Test
    void skipsWhatExceedsALimitOrIsNoFile() throws IOException {
        write("usr/applications/fits.desktop", EDITOR + "Exec=edit " + "x".repeat(250));
        write("usr/applications/long.desktop", EDITOR + "Exec=edit " + "x".repeat(251));
        write("usr/applications/large.desktop", EDITOR + "#".repeat(300_000));
        Files.writeString(
                root.resolve("usr/applications/latin.desktop"), EDITOR + "Name=Büro", StandardCharsets.ISO_8859_1);
        Files.createSymbolicLink(root.resolve("usr/applications/broken.desktop"), root.resolve("nowhere"));
        Files.createSymbolicLink(root.resolve("usr/applications/loop"), root.resolve("usr/applications"));

        assertThat(catalog().entries()).extracting(Entry::getId).containsExactly("fits");
    }

    @Test
    void readsOnlyTheUntranslatedMainGroupHoweverTheFileWasSaved() throws IOException {
        write(
                "usr/applications/a.desktop",
                "\uFEFF# Name=Comment\r\n[Desktop Entry] \r\nType = Application\r\nName = Büro\\tplan \r\n"
                        + "Name[de]=Anders\r\nExec=edit\r\n\r\n[Desktop Action new]\r\nName=New\r\nExec=edit --new");

        assertThat(catalog().entries())
                .containsExactly(Entry.newBuilder()
                        .setId("a")
                        .setDisplayName("Büro plan")
                        .setCommandLine("edit")
                        .build());
    }

    @Test
    void theFirstDirectoryWinsEvenWithAHiddenFile() throws IOException {
        write("local/applications/kde-edit.desktop", EDITOR + "Name=Local");
        write("usr/applications/kde/edit.desktop", EDITOR);
        write("local/applications/removed.desktop", "[Desktop Entry]\nHidden=true");
        write("usr/applications/removed.desktop", EDITOR);
        Files.createSymbolicLink(root.resolve("usr/applications/linked.desktop"), write("app/x.desktop", EDITOR));

        assertThat(catalog().entries())
                .extracting(entry -> entry.getId() + ": " + entry.getDisplayName())
                .containsExactly("kde-edit: Local", "linked: My Editor");
    }

    @Test
    void looksWhereFlatpakAndSnapExportUnlessTheEnvironmentSaysOtherwise() {
        assertThat(SearchPaths.of(Map.of()).data())
                .contains(
                        Path.of("/usr/share"),
                        Path.of("/var/lib/flatpak/exports/share"),
                        Path.of("/var/lib/snapd/desktop"));
        assertThat(SearchPaths.of(Map.of("XDG_DATA_DIRS", "/opt/share::relative"))
                        .data())
                .containsExactly(Path.of("/opt/share"));
    }

    @Test
    void choosesTheBestPngThatFits() throws IOException {
        write("usr/applications/a.desktop", EDITOR);
        assertThat(catalog().entries().get(0).getHasIcon()).isFalse();

        png("usr/pixmaps/edit.png", 32, 100);
        assertThat(iconWidth()).contains(32);
        png("usr/icons/hicolor/64x64/apps/edit.png", 64, 100);
        png("usr/icons/hicolor/128x128/apps/edit.png", 128, 16_385);
        write("usr/icons/hicolor/96x96/apps/edit.png", "This text is long enough, but it is no picture.");
        png("usr/icons/hicolor/huge/apps/edit.png", 30_000, 100);
        assertThat(iconWidth()).contains(64);
        png("usr/icons/hicolor/512x512/apps/edit.png", 512, 100);
        png("local/icons/hicolor/256x256/apps/edit.png", 256, 16_384);
        assertThat(iconWidth()).contains(256);

        write("usr/applications/a.desktop", EDITOR + "Icon=" + png("opt/logo.png", 20, 100));
        assertThat(iconWidth()).contains(20);
        assertThat(catalog().entries().get(0).getHasIcon()).isTrue();
        assertThat(catalog().icon("../../opt/logo.png")).isEmpty();
    }

    @Test
    void convertsAnSvgOnlyWithRsvgConvertAndKeepsASmallPngIfThatFails() throws IOException {
        write("usr/applications/a.desktop", EDITOR);
        write("usr/icons/hicolor/scalable/apps/edit.svg", "<svg/>");
        program("setpriv", "[ \"$1\" = --reuid=65534 ] && shift 4 && exec \"$@\"");
        assertThat(catalog().entries().get(0).getHasIcon()).isFalse();

        Path large = png("large.png", 128, 20_000);
        Path small = png("small.png", 64, 100);
        program("rsvg-convert", "if [ \"$1\" = --width=128 ]; then cat " + large + "; else cat " + small + "; fi");
        assertThat(catalog().entries().get(0).getHasIcon()).isTrue();
        png("usr/pixmaps/edit.png", 32, 100);
        assertThat(iconWidth()).contains(64);

        program("rsvg-convert", "exit 1");
        assertThat(iconWidth()).contains(32);
    }

    private Optional<Integer> iconWidth() throws IOException {
        return catalog().icon("a").map(png -> ByteBuffer.wrap(png).getInt(16));
    }

    private HostCatalog catalog() throws IOException {
        return new HostCatalog(
                new SearchPaths(List.of(root.resolve("local"), root.resolve("usr")), List.of(root.resolve("bin"))));
    }

    private Path png(String name, int pixels, int bytes) throws IOException {
        ByteBuffer png = ByteBuffer.allocate(bytes)
                .putLong(0x89504e470d0a1a0aL)
                .putInt(16, pixels)
                .putInt(20, pixels);
        return Files.write(write(name, ""), png.array());
    }

    private void program(String name, String script) throws IOException {
        Files.setPosixFilePermissions(
                write("bin/" + name, "#!/bin/sh\n" + script), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        return Files.writeString(root.resolve(name), text);
    }
}
