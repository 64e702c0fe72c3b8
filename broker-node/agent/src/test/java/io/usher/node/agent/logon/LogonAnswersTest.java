package io.usher.node.agent.logon;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.SiteDomain;
import io.usher.core.model.security.UserDomains;
import io.usher.core.model.security.UserName;
import io.usher.node.process.BootClock;
import io.usher.node.process.KernelBootClock;
import io.usher.node.testing.SourceTree;
import io.usher.proto.v1.CheckPasswordRequest;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Answer.Outcome;
import io.usher.proto.v1.ConnectResponse.Question;
import io.usher.proto.v1.PasswordSignIn;
import io.usher.proto.v1.PrepareLogonRequest;
import io.usher.proto.v1.PrepareLogonResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an agent answers, with the real program that PAM runs for one-time passwords. */
@Timeout(60)
class LogonAnswersTest {

    private static final NameForm NAMES = NameForm.distinct(new SiteDomain("corp.example", "").aliases());
    private static final Optional<UserName> VERAS_DESKTOP = Optional.of(new UserName("vera"));
    private static final Path PROGRAM =
            SourceTree.resolve("broker-node/src/main/dist/lib").resolve(PamRule.PROGRAM);

    @TempDir
    private static Path keys;

    private static final List<TlsSessionHost> SHARED = new ArrayList<>();

    @TempDir
    private Path folder;

    private final FakeAccounts accounts =
            new FakeAccounts("vera", "Otto", "Twin", "twin", "ida@corp.example", "ida@partner.example");
    private volatile Duration shift = Duration.ZERO;
    private boolean reusesPassword = true;
    private LogonAnswers logons;

    @BeforeAll
    static void startSessionHost() throws Exception {
        SHARED.add(new TlsSessionHost());
        SHARED.get(0).renew(keys, "xrdp");
    }

    @AfterAll
    static void stopSessionHost() throws IOException {
        SHARED.remove(0).close();
    }

    @BeforeEach
    void setUpHost() throws IOException {
        Files.writeString(folder.resolve("pam"), "#%PAM-1.0\n" + PamRule.of(PROGRAM) + "\n@include common-auth\n");
        logons = logonsAt(SHARED.get(0));
    }

    @ParameterizedTest
    @CsvSource({
        "vera,vera",
        "vera@corp.example,vera",
        "corp\\vera,vera",
        "otto,Otto",
        "ida@corp.example,ida@corp.example",
        "ida,ida@corp.example",
        "vera@partner.example,vera@partner.example",
        "stranger,stranger"
    })
    void namesTheAccountAsTheHostWritesIt(String user, String account) {
        assertThat(prepare(user).getAccount()).isEqualTo(account);
    }

    @Test
    void leadsBackToTheAccountThatOwnsTheDesktopButNeverToAnotherUser() {
        assertThat(ask(logon("twin"), Optional.of(new UserName("Twin")))
                        .getLogon()
                        .getAccount())
                .isEqualTo("Twin");
        assertThat(ask(logon("vera"), Optional.of(new UserName("Otto")))
                        .getLogon()
                        .getAccount())
                .isEqualTo("vera");
    }

    /** The second rule is that of a site whose upgrade has not finished. */
    @Test
    void aOneTimePasswordIsNeverForTheNamesakeInAnotherDomain() {
        accounts.disabledInDirectory.putAll(Map.of("ida@corp.example", false, "ida@partner.example", false));
        for (NameForm names : List.of(NAMES, new NameForm(false, UserDomains.DROPPED))) {
            PrepareLogonResponse logon = logons.answer(
                            logon("ida@partner.example"), names, Optional.of(new UserName("ida@corp.example")))
                    .toCompletableFuture()
                    .join()
                    .getLogon();

            assertThat(logon.getOneTimePassword().isEmpty())
                    .isEqualTo(logon.getAccount().equals("ida@corp.example"));
        }
    }

    @ParameterizedTest
    @CsvSource({"corp.example,vera,true", "partner.example,vera,false", "partner.example,otto,true"})
    void aPlainNameFromTheDirectoryOfAnotherDomainGetsNoOneTimePassword(String domain, String user, boolean getsOne) {
        accounts.joined = SiteDomain.of(domain, "");
        accounts.disabledInDirectory.put("vera", false);

        assertThat(prepare(user).getOneTimePassword().isEmpty()).isNotEqualTo(getsOne);
    }

    @Test
    void keepsTheDomainWhereTheSiteDoes() {
        Answer answer = logons.answer(
                        logon("vera@other.example"), new NameForm(false, UserDomains.KEPT), Optional.empty())
                .toCompletableFuture()
                .join();

        assertThat(answer.getLogon().getAccount()).isEqualTo("vera@other.example");
        assertThat(answer.getLogon().getOneTimePassword()).isEmpty();
    }

    @Test
    void remembersTheCertificateForLessThanAMinuteAndNoFailure() throws Exception {
        try (TlsSessionHost xrdp = new TlsSessionHost()) {
            logons = logonsAt(xrdp);
            Answer without = ask(logon("vera"), Optional.empty());
            assertThat(without.getOutcome()).isEqualTo(Outcome.OUTCOME_IMPOSSIBLE);
            assertThat(without.getFailure()).contains("does not use TLS");

            byte[] first = xrdp.renew(folder, "first");
            assertThat(prepare("vera").getCertificateSha256().toByteArray()).isEqualTo(first);
            prepare("vera");
            assertThat(xrdp.connections).hasValue(2);

            byte[] second = xrdp.renew(folder, "second");
            shift = Duration.ofMinutes(1);
            assertThat(prepare("vera").getCertificateSha256().toByteArray()).isEqualTo(second);
        }
        shift = Duration.ofMinutes(2);
        assertThat(ask(logon("vera"), Optional.empty()).getOutcome()).isEqualTo(Outcome.OUTCOME_TRY_AGAIN);
    }

    @Test
    void aOneTimePasswordLetsItsAccountInOnce() throws Exception {
        String password = prepare("vera").getOneTimePassword();

        assertThat(letsIn("Otto", password)).isFalse();
        assertThat(letsIn("vera", password + "0")).isFalse();
        assertThat(letsIn("vera", FakeAccounts.PASSWORD)).isFalse();
        assertThat(letsIn("vera", "")).isFalse();
        assertThat(letsIn("vera", password)).isTrue();
        assertThat(letsIn("vera", password)).isFalse();
    }

    @Test
    void ofLogonsAtTheSameTimeOnlyOneGetsIn() throws Exception {
        String password = prepare("vera").getOneTimePassword();
        List<Process> logons = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            logons.add(start("vera", password));
        }
        for (Process logon : logons) {
            logon.getOutputStream().close();
        }

        assertThat(logons)
                .filteredOn(logon -> logon.onExit().join().exitValue() == 0)
                .hasSize(1);
    }

    @Test
    void aOneTimePasswordExpiresAfterAMinuteAndLeavesNoFile() throws Exception {
        shift = Duration.ofSeconds(-61);
        String old = prepare("vera").getOneTimePassword();
        prepare("vera");
        assertThat(old).isNotEmpty();
        assertThat(letsIn("vera", old)).isFalse();

        shift = Duration.ZERO;
        String fresh = prepare("vera").getOneTimePassword();

        try (Stream<Path> files = Files.list(folder.resolve("once"))) {
            assertThat(files)
                    .singleElement()
                    .satisfies(file -> assertThat(file + Files.readString(file)).doesNotContain(fresh));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"root", "root@corp.example", "daemon", "stranger", "twin"})
    void makesNoOneTimePasswordForTheSystemNorInDoubt(String user) {
        assertThat(prepare(user).getOneTimePassword()).isEmpty();
    }

    @Test
    void makesNoOneTimePasswordThatTheHostWouldNotCheck() throws IOException {
        for (String line : List.of("#" + PamRule.of(PROGRAM), PamRule.of(folder.resolve(PamRule.PROGRAM)))) {
            Files.writeString(folder.resolve("pam"), line + "\n");

            assertThat(prepare("vera").getOneTimePassword()).isEmpty();
        }
    }

    @Test
    void neitherRootNorAOneTimePasswordReachesPam() {
        String once = prepare("vera").getOneTimePassword();

        for (Question question : List.of(
                password("Root", FakeAccounts.PASSWORD), password("vera", once), password("vera", once + "\nmore"))) {
            Answer answer = ask(question, Optional.empty());
            assertThat(answer.getOutcome()).isEqualTo(Outcome.OUTCOME_DONE);
            assertThat(answer.getPassword().getAccepted()).isFalse();
        }
        assertThat(accounts.attempts).isEmpty();
    }

    @Test
    void refusesAccountsThatAreLockedDisabledOrGone() {
        accounts.locked.add("Otto");
        accounts.disabledInDirectory.put("ida@corp.example", true);

        assertThat(ask(logon("otto"), Optional.empty()).getOutcome()).isEqualTo(Outcome.OUTCOME_ACCOUNT_LOCKED);
        assertThat(Stream.of("vera", "otto", "ida@corp.example", "stranger")
                        .map(user -> ask(
                                        Question.newBuilder()
                                                .setCheckAccount(user)
                                                .build(),
                                        Optional.empty())
                                .getOutcome()))
                .containsExactly(
                        Outcome.OUTCOME_DONE,
                        Outcome.OUTCOME_ACCOUNT_LOCKED,
                        Outcome.OUTCOME_ACCOUNT_LOCKED,
                        Outcome.OUTCOME_UNKNOWN_ACCOUNT);
    }

    @Test
    void onlyANewDesktopGetsTheTypedPasswordAndOnlyIfTheHostWantsIt() throws IOException {
        Question trusted = typed("1-0", true, "");

        assertThat(ask(trusted, Optional.empty()).getLogon().getOneTimePassword())
                .isEmpty();
        assertThat(ask(trusted, VERAS_DESKTOP).getLogon().getOneTimePassword()).isNotEmpty();

        reusesPassword = false;
        logons = logonsAt(SHARED.get(0));

        assertThat(ask(trusted, Optional.empty()).getLogon().getOneTimePassword())
                .isNotEmpty();
        assertThat(accounts.attempts).isEmpty();
    }

    @Test
    void triesThePasswordOfASignInFromAnotherPoolOnce() {
        for (int i = 0; i < 2; i++) {
            PrepareLogonResponse right = ask(typed("1-0", false, FakeAccounts.PASSWORD), VERAS_DESKTOP)
                    .getLogon();
            PrepareLogonResponse wrong =
                    ask(typed("2-0", false, "of the other pool"), VERAS_DESKTOP).getLogon();

            assertThat(right.getOneTimePassword()).isNotEmpty();
            assertThat(wrong.getOneTimePassword()).isEmpty();
            assertThat(wrong.getPasswordRefused()).isTrue();
        }
        assertThat(ask(typed("3-0", false, ""), VERAS_DESKTOP).getLogon().getOneTimePassword())
                .isEmpty();
        assertThat(accounts.attempts).hasSize(2);
    }

    @Test
    void aLaunchYieldsOneOneTimePassword() throws Exception {
        Question.Builder launch = logon("vera").toBuilder();
        launch.getPrepareLogonBuilder().setFence("7-0");
        for (boolean isFirst : List.of(true, false)) {
            String password = ask(launch.build(), Optional.empty()).getLogon().getOneTimePassword();
            assertThat(letsIn("vera", password)).isEqualTo(isFirst);
        }
    }

    @Test
    void tellsOfAMissingHomeFolderAndALockedAccount() {
        logons = logons.with(new XrdpExtras(Path.of("/")));
        accounts.withoutHome.add("vera");
        accounts.locked.add("Otto");

        assertThat(prepare("vera").getLacksHome()).isTrue();
        assertThat(ask(logon("vera"), VERAS_DESKTOP).getLogon().getLacksHome()).isFalse();
        assertThat(ask(password("otto", "wrong"), Optional.empty())
                        .getPassword()
                        .getAccountLocked())
                .isTrue();
    }

    private static Question typed(String signIn, boolean isTrusted, String password) {
        return Question.newBuilder()
                .setUser("vera")
                .setPrepareLogon(PrepareLogonRequest.newBuilder().setPassword(password))
                .setPasswordSignIn(PasswordSignIn.newBuilder().setId(signIn).setTrusted(isTrusted))
                .build();
    }

    private LogonAnswers logonsAt(TlsSessionHost xrdp) throws IOException {
        BootClock kernel = new KernelBootClock();
        BootClock clock = () -> kernel.sinceBoot().plus(shift);
        return new LogonAnswers(
                xrdp.certificate(clock),
                Optional.of(accounts),
                Optional.of(accounts),
                Optional.of(new OneTimePasswords(folder.resolve("once"), folder.resolve("pam"), clock)),
                reusesPassword);
    }

    private boolean letsIn(String account, String password) throws IOException, InterruptedException {
        Process program = start(account, password);
        program.getOutputStream().close();
        assertThat(program.getInputStream()).as("what it prints").isEmpty();
        return program.waitFor() == 0;
    }

    /** As pam_exec does. */
    private Process start(String account, String password) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(PROGRAM.toString(), folder.resolve("once").toString());
        builder.environment().clear();
        builder.environment().putAll(Map.of("PAM_USER", account, "PAM_TYPE", "auth"));
        Process program = builder.redirectErrorStream(true).start();
        program.getOutputStream().write((password + "\0").getBytes(StandardCharsets.UTF_8));
        return program;
    }

    private PrepareLogonResponse prepare(String user) {
        Answer answer = ask(logon(user), Optional.empty());
        assertThat(answer.getOutcome()).as(answer.getFailure()).isEqualTo(Outcome.OUTCOME_DONE);
        return answer.getLogon();
    }

    private Answer ask(Question question, Optional<UserName> desktopOwner) {
        return logons.answer(question, NAMES, desktopOwner)
                .toCompletableFuture()
                .join();
    }

    private static Question logon(String user) {
        return Question.newBuilder()
                .setUser(user)
                .setPrepareLogon(PrepareLogonRequest.newBuilder().setOneTimePassword(true))
                .build();
    }

    private static Question password(String user, String password) {
        return Question.newBuilder()
                .setCheckPassword(
                        CheckPasswordRequest.newBuilder().setUser(user).setPassword(password))
                .build();
    }
}
