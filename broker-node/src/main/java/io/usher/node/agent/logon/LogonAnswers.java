package io.usher.node.agent.logon;

import com.google.protobuf.ByteString;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserName;
import io.usher.node.agent.lease.BootClock;
import io.usher.node.agent.logon.Accounts.Account;
import io.usher.node.wire.Sockets;
import io.usher.proto.v1.CheckPasswordRequest;
import io.usher.proto.v1.CheckPasswordResponse;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Answer.Outcome;
import io.usher.proto.v1.ConnectResponse.Question;
import io.usher.proto.v1.PrepareLogonResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers what portals ask of one host. The work is done on threads of its own, which end when they are idle: PAM and
 * directory services may hang, and must not hold up the agent. Thread-safe.
 */
public final class LogonAnswers {

    private static final Logger LOG = LoggerFactory.getLogger(LogonAnswers.class);
    private static final int THREADS = 4;
    private static final int MOST_WAITING = 32;
    /** After this time in the queue, a password would be tried when the broker hardly waits any more. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(4);

    private final SessionHostCertificate certificate;
    private final Optional<Accounts> accounts;
    private final Optional<Passwords> passwords;
    private final Optional<OneTimePasswords> oneTimePasswords;
    private final Executor checking = threads("agent-passwords");
    private final Executor preparing = threads("agent-logons");

    private interface Work {
        Answer.Builder run() throws IOException;
    }

    /** Each part is empty where the host cannot do that. Passwords of both kinds need accounts. */
    public LogonAnswers(
            SessionHostCertificate certificate,
            Optional<Accounts> accounts,
            Optional<Passwords> passwords,
            Optional<OneTimePasswords> oneTimePasswords) {
        this.certificate = certificate;
        this.accounts = accounts;
        this.passwords = passwords;
        this.oneTimePasswords = oneTimePasswords;
    }

    /** For a host of which only the address is known. */
    public static LogonAnswers withoutAccounts(SessionHostCertificate certificate) {
        return new LogonAnswers(certificate, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * For this machine, with as much as it allows.
     *
     * @param pamService checks passwords; empty if the host checks none
     */
    public static LogonAnswers ofThisMachine(
            SessionHostCertificate certificate, Optional<String> pamService, BootClock clock) {
        try {
            NssAccounts accounts = new NssAccounts();
            if (!accounts.isRoot()) {
                LOG.info("this host neither checks nor makes passwords for portals, since the agent is not root");
                return new LogonAnswers(certificate, Optional.of(accounts), Optional.empty(), Optional.empty());
            }
            OneTimePasswords once = new OneTimePasswords(
                    Path.of("/run/usher-agent/one-time-passwords"), Path.of("/etc/pam.d", PamRule.SERVICE), clock);
            return new LogonAnswers(
                    certificate, Optional.of(accounts), pamService.flatMap(LogonAnswers::pam), Optional.of(once));
        } catch (LinkageError e) {
            LOG.warn(
                    "this host neither checks nor makes passwords for portals, since native code did not load: {}",
                    e.toString());
            return withoutAccounts(certificate);
        }
    }

    private static Optional<Passwords> pam(String service) {
        if (!Pam.isConfigured(service)) {
            LOG.info("this host checks no passwords for portals, since /etc/pam.d/{} does not exist", service);
            return Optional.empty();
        }
        return Optional.of(new Pam(service));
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
                            ? on(preparing, () -> prepare(question, names, desktopOwner, sha256))
                            : CompletableFuture.completedFuture(withoutCertificate(failure)))
                    .thenCompose(prepared -> prepared);
        } else if (question.hasCheckPassword() && checksPasswords()) {
            answer = on(checking, () -> check(question.getCheckPassword(), names));
        } else {
            answer = CompletableFuture.completedFuture(
                    failure(Outcome.OUTCOME_IMPOSSIBLE, "its agent answers no such question"));
        }
        return answer.thenApply(ready -> ready.setId(question.getId()).build());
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
        // A module of PAM may map the name to another account.
        Optional<String> name = passwords.orElseThrow().check(account.get().name(), request.getPassword());
        Optional<Account> accepted = name.isPresent() ? known.named(name.get()) : Optional.empty();
        if (accepted.isEmpty() || accepted.get().uid() == 0) {
            return answer;
        }
        LOG.info("accepted account={} for a portal", accepted.get().name());
        return answer.setPassword(CheckPasswordResponse.newBuilder()
                .setAccepted(true)
                .setAccount(accepted.get().name())
                .addAllGroups(known.groups(accepted.get())));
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
        if (question.getPrepareLogon().getOneTimePassword() && account.isPresent()) {
            oneTimePassword(account.get(), names).ifPresent(logon::setOneTimePassword);
        }
        return Answer.newBuilder().setOutcome(Outcome.OUTCOME_DONE).setLogon(logon);
    }

    /** Where the site takes two accounts for one user, as Vera and vera, only a real password says which is meant. */
    private Optional<String> oneTimePassword(Account account, NameForm names) throws IOException {
        Accounts known = accounts.orElseThrow();
        if (oneTimePasswords.isEmpty()
                || !known.isPersonal(account)
                || known.localNamesOf(account.name(), names).size() > 1) {
            return Optional.empty();
        }
        Optional<String> password = oneTimePasswords.get().create(account.name());
        if (password.isPresent()) {
            LOG.info("made a one-time password for account={}", account.name());
        }
        return password;
    }

    private static Answer.Builder withoutCertificate(Throwable failure) {
        if (failure instanceof SessionHostCertificate.NoTlsException) {
            return failure(Outcome.OUTCOME_IMPOSSIBLE, String.valueOf(failure.getMessage()));
        }
        String why = failure instanceof TimeoutException ? "no answer in time" : Sockets.words(failure);
        return failure(Outcome.OUTCOME_TRY_AGAIN, "its session host shows no certificate: " + why);
    }

    private static CompletionStage<Answer.Builder> on(Executor threads, Work work) {
        long queued = System.nanoTime();
        try {
            return CompletableFuture.supplyAsync(
                    () -> System.nanoTime() - queued > LONGEST_WAIT.toNanos() ? busy() : guarded(work), threads);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(busy());
        }
    }

    private static Answer.Builder guarded(Work work) {
        try {
            return work.run();
        } catch (IOException | RuntimeException e) {
            LOG.warn("a question of a portal could not be answered", e);
            return failure(Outcome.OUTCOME_IMPOSSIBLE, "its agent failed; the agent's log says why");
        }
    }

    private static Answer.Builder busy() {
        return failure(Outcome.OUTCOME_TRY_AGAIN, "its agent is busy with earlier questions");
    }

    private static Answer.Builder failure(Outcome outcome, String why) {
        return Answer.newBuilder().setOutcome(outcome).setFailure(why);
    }

    private static Executor threads(String name) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                10,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(MOST_WAITING),
                task -> daemon(task, name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    static Thread daemon(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
