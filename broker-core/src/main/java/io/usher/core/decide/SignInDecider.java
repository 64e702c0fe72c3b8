package io.usher.core.decide;

import io.usher.core.command.Answer;
import io.usher.core.command.Answer.UserSignedOut;
import io.usher.core.command.CommandContext;
import io.usher.core.command.CreateSignIn;
import io.usher.core.command.DeleteSignIn;
import io.usher.core.command.RecordSignInFailures;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.SignOutUser;
import io.usher.core.command.UnlockSignIn;
import io.usher.core.command.UpdateSignIn;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.HostSignIns;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.AccountsLinked;
import io.usher.core.event.BrowserForgotten;
import io.usher.core.event.BrowserLearned;
import io.usher.core.event.Event;
import io.usher.core.event.Event.GroupsForgotten;
import io.usher.core.event.Event.GroupsLearned;
import io.usher.core.event.Event.SignInCreated;
import io.usher.core.event.Event.SignInRemoved;
import io.usher.core.event.SignInChanged;
import io.usher.core.event.SignInUnlocked;
import io.usher.core.event.SignInsFailed;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.factor.SignInFactor;
import io.usher.core.model.security.KnownBrowser;
import io.usher.core.model.security.KnownGroups;
import io.usher.core.model.security.LinkedAccount;
import io.usher.core.model.security.ProviderAccount;
import io.usher.core.model.security.SecuritySettings;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.SignInStatus;
import io.usher.core.model.security.UserName;
import io.usher.core.model.security.UserRecord;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import io.usher.core.state.SecurityView;
import io.usher.core.state.table.UserRecords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Rules of sign-ins. The API checks beforehand who may create them. Expired records stay until the next sign-in removes
 * them, so that expiry needs no log entry.
 */
final class SignInDecider {

    static final CommandTable<SignInDecider> COMMANDS = CommandTable.of(SignInDecider::new)
            .on(CreateSignIn.class, SignInDecider::create)
            .on(DeleteSignIn.class, SignInDecider::delete)
            .on(UpdateSignIn.class, SignInDecider::update)
            .on(RecordSignInFailures.class, SignInDecider::recordFailures)
            .on(UnlockSignIn.class, SignInDecider::unlock)
            .on(SignOutUser.class, SignInDecider::signOut);

    /** How long a directory's or provider's word on an account counts. */
    private static final Duration CHECK_INTERVAL = Duration.ofMinutes(5);

    /** After that, a check that was claimed and not confirmed is due again. */
    private static final Duration CHECK_TIME = Duration.ofMinutes(1);

    /** Long enough to enroll a second factor and choose a password. */
    private static final Duration TIME_TO_CHANGE_PASSWORD = Duration.ofMinutes(15);

    private static final Duration BROWSER_KEPT = Duration.ofDays(90);

    /** Counted from the latest sign-in. A former employee's desktop and roles can outlast the account by years. */
    private static final Duration ACCOUNT_KEPT = Duration.ofDays(3_650);

    /** Longer than a holiday. */
    private static final Duration GROUPS_KEPT = Duration.ofDays(30);

    /** Maximum expired records that one command removes, so that the day's first sign-in stays fast. */
    private static final int MAX_EXPIRED = 64;

    private final BrokerView view;
    private final SecurityView security;
    private final SecuritySettings settings;
    private final boolean keepsStatus;
    private final CommandContext context;
    private final List<Event> events = new ArrayList<>();

    SignInDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.security = view.security();
        this.settings = view.securitySettings();
        this.keepsStatus = view.featureLevel().covers(FeatureLevel.SIGN_IN_STATUS);
        this.context = context;
    }

    private Ruling create(CreateSignIn command) {
        Optional<SignIn> link = live(command.linkSha256())
                .filter(found -> found.isLink() && found.claims().equals(command.claims()));
        if (security.signIn(command.tokenSha256()).isEmpty()
                && (link.isPresent() || command.linkSha256().isEmpty())) {
            Optional<Ruling> refusal = command.claims().host().flatMap(host -> HostSignIns.refuseUnlessUp(view, host));
            if (refusal.isPresent()) {
                return refusal.get();
            }
            if (command.account()
                    .filter(account -> !reusesNames(command)
                            && isOfAnother(command.claims().user(), account))
                    .isPresent()) {
                return Ruling.refuse(
                        RefusalReason.ACCOUNT_MISMATCH, "user", command.claims().user());
            }
            command.account().ifPresent(account -> followRename(command.claims().user(), account));
            add(command, link);
            command.account().ifPresent(account -> linkAccount(command, account));
        }
        return new Ruling(new Answer.Done(), events);
    }

    /** Only administrators name the accounts of a directory, and an import gives all of them new ids. */
    private boolean reusesNames(CreateSignIn command) {
        return command.claims().method() == SignInMethod.DIRECTORY
                && view.names().distinct();
    }

    private void followRename(UserName user, ProviderAccount account) {
        security.linkedAccounts()
                .renamedFrom(account, user)
                .filter(former -> view.names().distinct())
                .ifPresent(former -> events.addAll(new Rename(view, context, account, former, user).events()));
    }

    /** A name has several links to one provider after the site has begun to ignore domains. */
    private boolean isOfAnother(UserName user, ProviderAccount account) {
        List<ProviderAccount> linked = security.linkedAccounts().of(user).stream()
                .filter(known -> !known.isOver(context.now()))
                .map(LinkedAccount::account)
                .filter(known -> known.providerSha256().equals(account.providerSha256()))
                .toList();
        return !linked.isEmpty() && !linked.contains(account);
    }

    private void linkAccount(CreateSignIn command, ProviderAccount account) {
        UserName user = command.claims().user();
        UserRecords<LinkedAccount> table = security.linkedAccounts();
        LinkedAccount added = new LinkedAccount(
                context.position(), user, account, context.now().plus(ACCOUNT_KEPT));
        List<LinkedAccount> renewed = table.of(user).stream()
                .filter(known -> known.account().equals(account)
                        || (reusesNames(command)
                                && known.account().providerSha256().equals(account.providerSha256())))
                .toList();
        events.add(new AccountsLinked(List.copyOf(displaced(table, renewed, added)), Optional.of(added)));
    }

    private Optional<SignIn> live(String tokenSha256) {
        return security.signIn(tokenSha256).filter(this::isLive);
    }

    private boolean isLive(SignIn signIn) {
        return !signIn.under(settings).isOver(context.now());
    }

    private Ruling delete(DeleteSignIn command) {
        security.signIn(command.tokenSha256()).ifPresent(signIn -> events.add(new SignInRemoved(signIn.id())));
        return new Ruling(new Answer.Done(), events);
    }

    private void add(CreateSignIn command, Optional<SignIn> usedLink) {
        SignInClaims claims = command.claims();
        LogTime now = context.now();
        boolean isLink = settings.strict() && claims.method() == SignInMethod.CALLER && usedLink.isEmpty();
        SignInStatus status = new SignInStatus(now, now, now.plus(CHECK_INTERVAL), command.credential(), isLink);
        SignIn signIn = new SignIn(
                context.position(),
                command.tokenSha256(),
                claims,
                claims.passwordExpired() ? now.plus(TIME_TO_CHANGE_PASSWORD) : status.end(settings),
                command.source(),
                keepsStatus ? Optional.of(status) : Optional.empty());
        Optional<SignIn> expired = live(command.expiredSha256())
                .filter(found ->
                        found.claims().passwordExpired() && view.names().isSame(found.user(), claims.user()));
        List<SignIn> replaced = usedLink.or(() -> expired).map(List::of).orElseGet(() -> surplus(claims.user()));
        displaced(security.signIns(), replaced, signIn).forEach(id -> events.add(new SignInRemoved(id)));
        events.add(new SignInCreated(signIn));
        expired.flatMap(found -> security.secondFactors().of(found).proof())
                .ifPresent(proof ->
                        events.add(new Event.SignInFactorChanged(SignInFactor.of(signIn.id(), Optional.of(proof)))));
        if (claims.passwordExpired()) {
            // Its groups are not known yet.
            return;
        }
        // A certificate's organizational units are not directory groups.
        if (claims.method() != SignInMethod.CALLER) {
            learnGroups(claims);
        }
        if (!command.browserSha256().isEmpty()) {
            learn(new KnownBrowser(context.position(), claims.user(), command.browserSha256(), now.plus(BROWSER_KEPT)));
        }
    }

    /**
     * The sign-ins of a user that have to make room for another one: those that have ended or wait for a second factor,
     * so that a stolen password does not push the owner out, then the oldest.
     */
    private List<SignIn> surplus(UserName user) {
        List<SignIn> own = security.signIns().of(user);
        return own.stream()
                .sorted(Comparator.comparing(signIn -> keepsStatus && isLive(signIn) && view.isAuthenticated(signIn)))
                .limit(Math.max(0, own.size() + 1 - Limits.SIGN_INS_OF_USER))
                .toList();
    }

    private Ruling update(UpdateSignIn command) {
        Optional<SignIn> changed = live(command.tokenSha256())
                .filter(signIn -> !signIn.isLink() && !signIn.claims().passwordExpired())
                .flatMap(signIn -> signIn.status().flatMap(status -> updated(signIn, status, command)));
        changed.ifPresent(signIn -> events.add(new SignInChanged(signIn)));
        return new Ruling(new Answer.SignInUpdated(changed.isPresent()), events);
    }

    private Optional<SignIn> updated(SignIn signIn, SignInStatus status, UpdateSignIn command) {
        LogTime now = context.now();
        SignInClaims claims = signIn.claims();
        return switch (command.step()) {
            case USE ->
                Optional.of(signIn.with(
                        claims, status.usedAt(now), status.usedAt(now).end(settings)));
            case CLAIM_CHECK ->
                status.checkDue().isAfter(now)
                        ? Optional.empty()
                        : Optional.of(signIn.with(
                                claims,
                                status.checkedAgainAt(now.plus(CHECK_TIME), status.credential()),
                                signIn.ends()));
            case CONFIRM ->
                claims.method() == SignInMethod.CALLER
                        ? Optional.empty()
                        : Optional.of(confirmed(signIn, status, command));
        };
    }

    private SignIn confirmed(SignIn signIn, SignInStatus status, UpdateSignIn command) {
        SignInClaims present = signIn.claims().withGroups(command.groups(), command.groupsUnknown());
        if (!present.equals(signIn.claims())) {
            learnGroups(present);
        }
        return signIn.with(
                present,
                status.checkedAgainAt(context.now().plus(CHECK_INTERVAL), command.credential()),
                signIn.ends());
    }

    private Ruling recordFailures(RecordSignInFailures command) {
        return Ruling.done(new SignInsFailed(command.failures(), command.omitted()));
    }

    private Ruling unlock(UnlockSignIn command) {
        events.add(new SignInUnlocked(command.user()));
        List<LinkedAccount> linked = security.linkedAccounts().of(command.user());
        if (command.newAccount() && !linked.isEmpty()) {
            events.add(new AccountsLinked(linked.stream().map(LinkedAccount::id).toList(), Optional.empty()));
        }
        return new Ruling(new Answer.Done(), events);
    }

    private void learn(KnownBrowser known) {
        List<KnownBrowser> own = security.knownBrowsers().of(known.user());
        List<KnownBrowser> replaced = own.stream()
                .filter(other -> other.browserSha256().equals(known.browserSha256()))
                .findFirst()
                .map(List::of)
                .orElseGet(() -> own.subList(0, Math.max(0, own.size() + 1 - Limits.BROWSERS_OF_USER)));
        displaced(security.knownBrowsers(), replaced, known).forEach(id -> events.add(new BrowserForgotten(id)));
        events.add(new BrowserLearned(known));
    }

    private void learnGroups(SignInClaims claims) {
        KnownGroups known = new KnownGroups(
                context.position(),
                claims.user(),
                claims.groups(),
                context.now().plus(GROUPS_KEPT),
                claims.host());
        UserRecords<KnownGroups> table = security.knownGroups();
        displaced(table, table.of(known.user()), known).forEach(id -> events.add(new GroupsForgotten(id)));
        // A record without groups tells a user who has none from one whose groups are unknown.
        if (!known.groups().isEmpty()
                || (claims.areGroupsKnown() && view.featureLevel().covers(FeatureLevel.UNKNOWN_DENIES))) {
            events.add(new GroupsLearned(known));
        }
    }

    /** The records to evict when one is added: those it replaces, and the oldest if expired or out of space. */
    private <R extends UserRecord> SortedSet<LogPosition> displaced(UserRecords<R> table, List<R> replaced, R added) {
        SortedSet<LogPosition> gone = new TreeSet<>();
        long bytes = table.bytes() + added.bytes();
        for (R row : replaced) {
            gone.add(row.id());
            bytes -= row.bytes();
        }
        for (R oldest : table.all()) {
            if (bytes <= Limits.USER_RECORD_BYTES && !(oldest.isOver(context.now()) && gone.size() < MAX_EXPIRED)) {
                break;
            }
            if (gone.add(oldest.id())) {
                bytes -= oldest.bytes();
            }
        }
        return gone;
    }

    private Ruling signOut(SignOutUser command) {
        UserName user = command.user();
        List<SignIn> own = security.signIns().of(user);
        own.forEach(signIn -> events.add(new SignInRemoved(signIn.id())));
        security.knownGroups().of(user).forEach(known -> events.add(new GroupsForgotten(known.id())));
        security.knownBrowsers().of(user).forEach(known -> events.add(new BrowserForgotten(known.id())));
        long live = own.stream().filter(this::isLive).count();
        return new Ruling(new UserSignedOut((int) live), events);
    }
}
