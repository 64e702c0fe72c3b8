package io.usher.node.agent.logon;

import io.usher.core.model.security.SiteDomain;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The accounts of a host and its PAM. Every account has the same password. */
public final class FakeAccounts implements Accounts, Passwords {

    public static final String PASSWORD = "correct-hörse-battery";

    /** The accounts for which PAM was asked. */
    public final List<String> attempts = new CopyOnWriteArrayList<>();

    /** The accounts that an administrator has locked. */
    public final Set<String> locked = ConcurrentHashMap.newKeySet();

    /** The accounts that have no home folder. */
    public final Set<String> withoutHome = ConcurrentHashMap.newKeySet();

    /** The accounts that a directory service provides, and whether it has disabled them. */
    public final Map<String, Boolean> disabledInDirectory = new ConcurrentHashMap<>();

    /** The domain to which the host has been joined. */
    public volatile Optional<SiteDomain> joined = Optional.empty();

    private final Map<String, Long> uids = new ConcurrentHashMap<>(Map.of("root", 0L, "daemon", 1L));
    private volatile CompletableFuture<Void> directory = CompletableFuture.completedFuture(null);

    public FakeAccounts(String... people) {
        for (String name : people) {
            uids.put(name, 1_000L + uids.size());
        }
    }

    /** Lets PAM wait until the result is completed. */
    public CompletableFuture<Void> hang() {
        CompletableFuture<Void> end = new CompletableFuture<>();
        directory = end;
        return end;
    }

    @Override
    public Verdict check(String account, String password, String newPassword) {
        attempts.add(account);
        directory.join();
        return password.equals(PASSWORD) ? new Accepted(account) : new Refused();
    }

    @Override
    public boolean denies(String account) {
        return disabledInDirectory.getOrDefault(account, false);
    }

    @Override
    public boolean isLocked(Account account) {
        return locked.contains(account.name());
    }

    @Override
    public Optional<Account> named(String name) {
        return Optional.ofNullable(uids.get(name)).map(uid -> new Account(name, uid, uid));
    }

    @Override
    public Optional<SiteDomain> domain() {
        return joined;
    }

    @Override
    public List<String> localNames() {
        return uids.keySet().stream()
                .filter(name -> !disabledInDirectory.containsKey(name))
                .toList();
    }

    @Override
    public List<String> groups(Account account) {
        return List.of(account.name(), "staff");
    }

    @Override
    public Optional<String> group(String name) {
        return Optional.of(name).filter(known -> known.equals("staff") || uids.containsKey(known));
    }

    @Override
    public boolean isPersonal(Account account) {
        return account.uid() >= 1_000;
    }

    @Override
    public boolean lacksHome(Account account) {
        return withoutHome.contains(account.name());
    }
}
