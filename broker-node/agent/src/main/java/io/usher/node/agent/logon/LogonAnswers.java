package io.usher.node.agent.logon;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.protobuf.ByteString;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.SiteDomain;
import io.usher.core.model.security.UserName;
import io.usher.node.agent.logon.Accounts.Account;
import io.usher.node.nla.HostHandshake;
import io.usher.node.process.BootClock;
import io.usher.node.wire.Sockets;
import io.usher.proto.v1.CheckPasswordRequest;
import io.usher.proto.v1.CheckPasswordResponse;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Answer.Outcome;
import io.usher.proto.v1.ConnectResponse.Question;
import io.usher.proto.v1.LogonCause;
import io.usher.proto.v1.PasswordSignIn;
import io.usher.proto.v1.PrepareLogonResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers what portals ask of one host. The work is done on threads of its own, which end when they are idle: PAM and
 * directory services may hang, and must not hold up the agent. Thread-safe.
 */
public final class LogonAnswers {

    /** Gateways recognize a dead RDP server by this text. */
    public static final String NO_CERTIFICATE = "its session host presents no certificate";

    private static final Logger LOG = LoggerFactory.getLogger(LogonAnswers.class);
    private static final int MAX_WAITING_PASSWORDS = 32;

    /** All users of a host reconnect together when their gateway fails. */
    private static final int MAX_WAITING_LOGONS = 1024;

    private static final int REMEMBERED_SIGN_INS = 10_000;

    private final ServerCertificate certificate;
    private final Optional<Accounts> accounts;
    private final Optional<Passwords> passwords;
    private final Optional<OneTimePasswords> oneTimePasswords;
    private final boolean reusesPassword;
    private final Optional<RdpServerTraits> server;

    /** Whether this host accepted the password of a sign-in from another pool, by sign-in and account. */
    private final Cache<List<String>, Boolean> verdicts =
            CacheBuilder.newBuilder().maximumSize(REMEMBERED_SIGN_INS).build();

    private final LogonQueue checking = new LogonQueue("agent-passwords", MAX_WAITING_PASSWORDS);
    private final LogonQueue preparing = new LogonQueue("agent-logons", MAX_WAITING_LOGONS);

    private interface Work {
        Answer.Builder run() throws IOException;
    }

    /**
     * Each part is empty where the host cannot do that. Passwords of both kinds need accounts.
     *
     * @param reusesPassword whether a new desktop gets the typed password instead of a one-time password
     */
    public LogonAnswers(
            ServerCertificate certificate,
            Optional<Accounts> accounts,
            Optional<Passwords> passwords,
            Optional<OneTimePasswords> oneTimePasswords,
            boolean reusesPassword) {
        this(certificate, accounts, passwords, oneTimePasswords, reusesPassword, Optional.empty());
    }

    private LogonAnswers(
            ServerCertificate certificate,
            Optional<Accounts> accounts,
            Optional<Passwords> passwords,
            Optional<OneTimePasswords> oneTimePasswords,
            boolean reusesPassword,
            Optional<RdpServerTraits> server) {
        this.server = server;
        this.certificate = certificate;
        this.accounts = accounts;
        this.passwords = passwords;
        this.oneTimePasswords = oneTimePasswords;
        this.reusesPassword = reusesPassword;
    }

    /** For a host of which only the address is known. */
    public static LogonAnswers withoutAccounts(ServerCertificate certificate) {
        return new LogonAnswers(certificate, Optional.empty(), Optional.empty(), Optional.empty(), true);
    }

    /**
     * For this machine, with as much as it allows.
     *
     * @param desktopService the PAM service of its desktops
     * @param pamService checks passwords; empty if the host checks none
     */
    public static LogonAnswers ofThisMachine(
            ServerCertificate certificate,
            String desktopService,
            Optional<String> pamService,
            boolean reusesPassword,
            BootClock clock) {
        try {
            NssAccounts accounts = new NssAccounts(desktopService);
            if (!accounts.isRoot()) {
                LOG.info("this host cannot check or create passwords for portals: the agent does not run as root");
                return new LogonAnswers(certificate, Optional.of(accounts), Optional.empty(), Optional.empty(), true);
            }
            OneTimePasswords once = new OneTimePasswords(
                    Path.of("/run/usher-agent/one-time-passwords"), Path.of("/etc/pam.d", desktopService), clock);
            return new LogonAnswers(
                    certificate,
                    Optional.of(accounts),
                    pamService.flatMap(LogonAnswers::pam),
                    Optional.of(once),
                    reusesPassword);
        } catch (LinkageError e) {
            LOG.warn(
                    "this host cannot check or create passwords for portals: native code did not load: {}",
                    e.toString());
            return withoutAccounts(certificate);
        }
    }

    /** The same for a host whose RDP server is known, and on this machine. */
    public LogonAnswers with(RdpServerTraits known) {
        return new LogonAnswers(certificate, accounts, passwords, oneTimePasswords, reusesPassword, Optional.of(known));
    }

    private static Optional<Passwords> pam(String service) {
        if (!Pam.isConfigured(service)) {
            LOG.info("this host cannot check passwords for portals: /etc/pam.d/{} does not exist", service);
            return Optional.empty();
        }
        if (!Files.isExecutable(Pam.PYTHON)) {
            LOG.warn("this host cannot check passwords for portals: install {} and restart the agent", Pam.PYTHON);
            return Optional.empty();
        }
        return Optional.of(new Pam(service));
    }

    /** Returns the domain to which the host has been joined. */
    public Optional<SiteDomain> domain() {
        return accounts.flatMap(Accounts::domain);
    }

    public boolean checksPasswords() {
        return accounts.isPresent() && passwords.isPresent();
    }

    /**
     * Returns the answer to a question, also when the work fails. Does not block.
     *
     * @param desktopOwner the host's name of the user, if the session of the question has a desktop already
     */
    public CompletionStage<Answer> answer(Question question, NameForm names, Optional<UserName> desktopOwner) {
        CompletionStage<Answer.Builder> answer;
        if (question.hasPrepareLogon()) {
            answer = certificate
                    .sha256()
                    .handle((sha256, failure) -> failure == null
                            ? on(preparing, question.getUser(), () -> prepare(question, names, desktopOwner, sha256))
                            : CompletableFuture.completedFuture(withoutCertificate(failure)))
                    .thenCompose(prepared -> prepared);
        } else if (question.hasCheckPassword() && checksPasswords()) {
            answer = on(
                    checking, question.getCheckPassword().getUser(), () -> check(question.getCheckPassword(), names));
        } else if (question.hasCheckAccount() && checksPasswords()) {
            answer = on(checking, question.getCheckAccount(), () -> checkAccount(question, names));
        } else {
            answer = CompletableFuture.completedFuture(
                    failure(Outcome.OUTCOME_IMPOSSIBLE, "its agent does not support this request"));
        }
        return answer.thenApply(ready -> ready.setId(question.getId()).build());
    }

    /** Finds out what this host lacks for a user's logon. Does not block. */
    public CompletionStage<LogonCause> lacking(String user, NameForm names) {
        return server.isEmpty() || accounts.isEmpty()
                ? CompletableFuture.completedFuture(LogonCause.LOGON_CAUSE_UNSPECIFIED)
                : preparing
                        .submit(NameForm.lowerCase(user), () -> lookUp(user, names))
                        .thenApply(found -> found.orElse(LogonCause.LOGON_CAUSE_UNSPECIFIED));
    }

    private LogonCause lookUp(String user, NameForm names) {
        try {
            Optional<Account> account = accounts.orElseThrow().of(user, names);
            if (account.isEmpty()) {
                return LogonCause.LOGON_CAUSE_NO_ACCOUNT;
            }
            return lacksHome(account.get()) ? LogonCause.LOGON_CAUSE_NO_HOME : LogonCause.LOGON_CAUSE_UNSPECIFIED;
        } catch (IOException | RuntimeException e) {
            LOG.warn("could not look up the account of user={}: {}", user, e.getMessage());
            return LogonCause.LOGON_CAUSE_UNSPECIFIED;
        }
    }

    private Answer.Builder check(CheckPasswordRequest request, NameForm names) throws IOException {
        Accounts known = accounts.orElseThrow();
        Optional<Account> account = known.of(request.getUser(), names);
        if (account.isEmpty()) {
            // Not logged: it may be a password that was typed into the wrong field.
            return Answer.newBuilder().setOutcome(Outcome.OUTCOME_UNKNOWN_ACCOUNT);
        }
        Answer.Builder answer = Answer.newBuilder().setOutcome(Outcome.OUTCOME_DONE);
        if (account.get().uid() == 0 || OneTimePasswords.resembles(request.getPassword())) {
            LOG.info(
                    "refused account={} for a portal: root and one-time passwords are never accepted",
                    account.get().name());
            return answer;
        }
        Passwords.Verdict verdict =
                passwords.orElseThrow().check(account.get().name(), request.getPassword(), request.getNewPassword());
        if (verdict instanceof Passwords.Expired expired) {
            return answer.setPassword(
                    CheckPasswordResponse.newBuilder().setPasswordExpired(true).setChangeRefusal(expired.refusal()));
        }
        // A module of PAM may map the name to another account.
        Optional<Account> accepted =
                verdict instanceof Passwords.Accepted right ? known.named(right.account()) : Optional.empty();
        if (accepted.isEmpty() || accepted.get().uid() == 0) {
            return known.isLocked(account.get())
                    ? answer.setPassword(CheckPasswordResponse.newBuilder().setAccountLocked(true))
                    : answer;
        }
        LOG.info("accepted account={} for a portal", accepted.get().name());
        return accepted(accepted.get());
    }

    private Answer.Builder checkAccount(Question question, NameForm names) throws IOException {
        Accounts known = accounts.orElseThrow();
        Optional<Account> found = known.of(question.getCheckAccount(), names);
        if (found.isEmpty() || question.getNameOnly()) {
            return Answer.newBuilder()
                    .setOutcome(found.isEmpty() ? Outcome.OUTCOME_UNKNOWN_ACCOUNT : Outcome.OUTCOME_DONE);
        }
        Account account = found.get();
        // PAM only where nothing else can tell: its account check also resets the count of pam_faillock.
        boolean isLocked = known.isLocked(account)
                || (!known.localNames().contains(account.name())
                        && passwords.orElseThrow().denies(account.name()));
        if (isLocked) {
            return locked();
        }
        Answer.Builder answer = accepted(account);
        answer.getPasswordBuilder().setLacksHome(lacksHome(account));
        return answer;
    }

    private boolean lacksHome(Account account) throws IOException {
        return server.isPresent() && accounts.orElseThrow().lacksHome(account);
    }

    private Answer.Builder accepted(Account account) throws IOException {
        return Answer.newBuilder()
                .setOutcome(Outcome.OUTCOME_DONE)
                .setPassword(CheckPasswordResponse.newBuilder()
                        .setAccepted(true)
                        .setAccount(account.name())
                        .addAllGroups(accounts.orElseThrow().groups(account)));
    }

    private static Answer.Builder locked() {
        return failure(Outcome.OUTCOME_ACCOUNT_LOCKED, "the account is locked or has expired");
    }

    private Answer.Builder prepare(Question question, NameForm names, Optional<UserName> desktopOwner, byte[] sha256)
            throws IOException {
        String user = desktopOwner
                .map(UserName::value)
                .filter(owner -> names.user(NameForm.lowerCase(owner)).equals(names.user(question.getUser())))
                .orElse(question.getUser());
        Optional<Account> account = accounts.isPresent() ? accounts.get().of(user, names) : Optional.empty();
        PrepareLogonResponse.Builder logon = PrepareLogonResponse.newBuilder()
                .setCertificateSha256(ByteString.copyFrom(sha256))
                .setAccount(account.map(Account::name).orElse(user));
        if (accounts.isEmpty()) {
            logon.setHostName(certificate.host());
        }
        if (server.isPresent()) {
            server.get().describe(logon.setLacksAccount(accounts.isPresent() && account.isEmpty()));
        }
        if (account.isPresent()) {
            // The session host runs PAM's account check itself, but that ignores a locked password.
            if (accounts.orElseThrow().isLocked(account.get())) {
                LOG.info(
                        "refused account={} for a portal: it is locked or has expired",
                        account.get().name());
                return locked();
            }
            logon.setLacksHome(desktopOwner.isEmpty() && lacksHome(account.get()));
            logon.setLacksGroup(server.isPresent() && !server.get().admits(account.get(), accounts.get()));
            Optional<Boolean> isProven = isProven(question, account.get(), names);
            logon.setPasswordRefused(!isProven.orElse(true));
            boolean replacesPassword = isProven.orElse(false) && (desktopOwner.isPresent() || !reusesPassword);
            if (question.getPrepareLogon().getOneTimePassword() || replacesPassword) {
                oneTimePassword(account.get(), question, names).ifPresent(logon::setOneTimePassword);
            }
        }
        return Answer.newBuilder().setOutcome(Outcome.OUTCOME_DONE).setLogon(logon);
    }

    /**
     * Whether the password that the user typed at the portal is good for this host; empty if that is unknown. Each is
     * tried once at most: it may have been changed since, or contain a code that works once.
     */
    private Optional<Boolean> isProven(Question question, Account account, NameForm names) throws IOException {
        PasswordSignIn signIn = question.getPasswordSignIn();
        String password = question.getPrepareLogon().getPassword();
        if (signIn.getTrusted()) {
            return Optional.of(true);
        }
        if (!question.hasPasswordSignIn() || password.isEmpty() || !checksPasswords()) {
            return Optional.empty();
        }
        CheckPasswordRequest typed = CheckPasswordRequest.newBuilder()
                .setUser(account.name())
                .setPassword(password)
                .build();
        try {
            return Optional.of(verdicts.get(
                    List.of(signIn.getId(), account.name()),
                    () -> check(typed, names).getPassword().getAccount().equals(account.name())));
        } catch (ExecutionException e) {
            throw new IOException("the password of account " + account.name() + " was not checked", e.getCause());
        }
    }

    private Optional<String> oneTimePassword(Account account, Question question, NameForm names) throws IOException {
        Accounts known = accounts.orElseThrow();
        if (oneTimePasswords.isEmpty()
                || !known.isPersonal(account)
                || !new SignedInAccount(known, question.getUser(), names).is(account)) {
            return Optional.empty();
        }
        Optional<String> password = oneTimePasswords
                .get()
                .create(account.name(), question.getPrepareLogon().getFence());
        if (password.isPresent()) {
            LOG.info("created a one-time password for account={}", account.name());
        }
        return password;
    }

    private static Answer.Builder withoutCertificate(Throwable failure) {
        if (failure instanceof SessionHostCertificate.NoTlsException) {
            return failure(Outcome.OUTCOME_IMPOSSIBLE, String.valueOf(failure.getMessage()));
        }
        if (failure instanceof HostHandshake.OldTlsException) {
            return failure(Outcome.OUTCOME_TLS_TOO_OLD, String.valueOf(failure.getMessage()));
        }
        String why = failure instanceof TimeoutException ? "no answer in time" : Sockets.errorMessage(failure);
        return failure(Outcome.OUTCOME_TRY_AGAIN, NO_CERTIFICATE + ": " + why);
    }

    private static CompletionStage<Answer.Builder> on(LogonQueue queue, String user, Work work) {
        return queue.submit(NameForm.lowerCase(user), () -> guarded(work))
                .thenApply(answer -> answer.orElseGet(LogonAnswers::busy));
    }

    private static Answer.Builder guarded(Work work) {
        try {
            return work.run();
        } catch (IOException | RuntimeException e) {
            LOG.warn("could not answer a request from a portal", e);
            return failure(Outcome.OUTCOME_IMPOSSIBLE, "its agent failed; the agent's log says why");
        }
    }

    private static Answer.Builder busy() {
        return failure(Outcome.OUTCOME_TRY_AGAIN, "its agent is busy with earlier requests");
    }

    private static Answer.Builder failure(Outcome outcome, String why) {
        return Answer.newBuilder().setOutcome(outcome).setFailure(why);
    }
}
