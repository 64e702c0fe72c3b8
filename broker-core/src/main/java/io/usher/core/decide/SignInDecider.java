package io.usher.core.decide;

import io.usher.core.command.Answer;
import io.usher.core.command.Answer.UserSignedOut;
import io.usher.core.command.CommandContext;
import io.usher.core.command.CreateSignIn;
import io.usher.core.command.DeleteSignIn;
import io.usher.core.command.SignOutUser;
import io.usher.core.event.Event;
import io.usher.core.event.Event.GroupsForgotten;
import io.usher.core.event.Event.GroupsLearned;
import io.usher.core.event.Event.SignInCreated;
import io.usher.core.event.Event.SignInRemoved;
import io.usher.core.model.LogPosition;
import io.usher.core.model.security.KnownGroups;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.UserName;
import io.usher.core.model.security.UserRecord;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import io.usher.core.state.SecurityView;
import io.usher.core.state.table.UserRecords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Rules of sign-ins. The API checks beforehand who may create them. Records that are over stay until the next sign-in
 * removes them, so that their end needs no entry in the log.
 */
final class SignInDecider {

    static final CommandTable<SignInDecider> COMMANDS = CommandTable.of(SignInDecider::new)
            .on(CreateSignIn.class, SignInDecider::create)
            .on(DeleteSignIn.class, SignInDecider::delete)
            .on(SignOutUser.class, SignInDecider::signOut);

    /** A long working day. */
    private static final Duration LIFE = Duration.ofHours(12);

    /** Longer than a holiday. */
    private static final Duration GROUPS_KEPT = Duration.ofDays(30);

    /**
     * Records that are over which one command removes: the first sign-in of a morning must not remove a whole day's.
     */
    private static final int MOST_EXPIRED = 64;

    private final SecurityView security;
    private final CommandContext context;
    private final List<Event> events = new ArrayList<>();

    SignInDecider(BrokerView view, CommandContext context) {
        this.security = view.security();
        this.context = context;
    }

    private Ruling create(CreateSignIn command) {
        if (security.signIn(command.tokenSha256()).isEmpty()) {
            add(command);
        }
        return new Ruling(new Answer.Done(), events);
    }

    private Ruling delete(DeleteSignIn command) {
        security.signIn(command.tokenSha256()).ifPresent(signIn -> events.add(new SignInRemoved(signIn.id())));
        return new Ruling(new Answer.Done(), events);
    }

    private void add(CreateSignIn command) {
        SignInClaims claims = command.claims();
        SignIn signIn = new SignIn(
                context.position(), command.tokenSha256(), claims, context.now().plus(LIFE));
        List<SignIn> own = security.signIns().of(claims.user());
        List<SignIn> replaced = own.subList(0, Math.max(0, own.size() + 1 - Limits.SIGN_INS_OF_USER));
        displaced(security.signIns(), replaced, signIn).forEach(id -> events.add(new SignInRemoved(id)));
        events.add(new SignInCreated(signIn));
        // The units of a certificate are no groups of a directory.
        if (claims.method() != SignInMethod.CALLER) {
            learn(new KnownGroups(
                    context.position(),
                    claims.user(),
                    claims.groups(),
                    context.now().plus(GROUPS_KEPT)));
        }
    }

    private void learn(KnownGroups known) {
        UserRecords<KnownGroups> table = security.knownGroups();
        displaced(table, table.of(known.user()), known).forEach(id -> events.add(new GroupsForgotten(id)));
        if (!known.groups().isEmpty()) {
            events.add(new GroupsLearned(known));
        }
    }

    /** The records that leave when one is added: those that it replaces, and the oldest if over or short of room. */
    private <R extends UserRecord> SortedSet<LogPosition> displaced(UserRecords<R> table, List<R> replaced, R added) {
        SortedSet<LogPosition> gone = new TreeSet<>();
        long bytes = table.bytes() + added.bytes();
        for (R row : replaced) {
            gone.add(row.id());
            bytes -= row.bytes();
        }
        for (R oldest : table.all()) {
            if (bytes <= Limits.USER_RECORD_BYTES && !(oldest.isOver(context.now()) && gone.size() < MOST_EXPIRED)) {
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
        long live = own.stream().filter(signIn -> !signIn.isOver(context.now())).count();
        return new Ruling(new UserSignedOut((int) live), events);
    }
}
