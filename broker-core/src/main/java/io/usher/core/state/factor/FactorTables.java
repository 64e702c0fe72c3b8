package io.usher.core.state.factor;

import io.usher.core.model.LogPosition;
import io.usher.core.model.factor.Factor;
import io.usher.core.model.factor.FactorKind;
import io.usher.core.model.factor.SignInFactor;
import io.usher.core.model.factor.UserFactors;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.UserName;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The factors of users, and what each sign-in has shown. */
public final class FactorTables implements FactorView {

    private final SortedMap<LogPosition, UserFactors> users = new TreeMap<>();
    /** Where another rule for names makes two users one, the older record counts. */
    private final SortedMap<String, UserFactors> byName = new TreeMap<>();

    private final SortedMap<LogPosition, SignInFactor> signIns = new TreeMap<>();
    private final SortedMap<String, Integer> secretsByKey = new TreeMap<>();
    private NameForm names = NameForm.TO_THE_LETTER;

    public void restore(FactorImage image) {
        image.users().forEach(this::put);
        image.signIns().forEach(this::put);
    }

    public FactorImage image() {
        return new FactorImage(List.copyOf(users.values()), List.copyOf(signIns.values()));
    }

    /** Applies the site's current rule for equal names. */
    public void name(NameForm changed) {
        if (!changed.equals(names)) {
            names = changed;
            byName.clear();
            users.values().forEach(this::index);
        }
    }

    public void put(UserFactors own) {
        Optional.ofNullable(users.put(own.id(), own)).ifPresent(former -> count(former, -1));
        count(own, 1);
        index(own);
    }

    private void index(UserFactors own) {
        byName.merge(names.user(own.user()), own, (first, next) -> first.id().equals(next.id()) ? next : first);
    }

    private void count(UserFactors own, int step) {
        for (Factor factor : own.of(FactorKind.TOTP)) {
            secretsByKey.merge(factor.credential().keyId(), step, (was, more) -> was + more == 0 ? null : was + more);
        }
    }

    public void put(SignInFactor progress) {
        signIns.put(progress.signIn(), progress);
    }

    public void removeSignIn(LogPosition id) {
        signIns.remove(id);
    }

    @Override
    public Collection<UserFactors> users() {
        return byName.values();
    }

    @Override
    public Optional<UserFactors> of(UserName user) {
        return Optional.ofNullable(byName.get(names.user(user)));
    }

    @Override
    public SignInFactor of(SignIn signIn) {
        return signIns.getOrDefault(signIn.id(), SignInFactor.of(signIn.id(), Optional.empty()));
    }

    @Override
    public List<String> sealingKeys() {
        return List.copyOf(secretsByKey.keySet());
    }
}
