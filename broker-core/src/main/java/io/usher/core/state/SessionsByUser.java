package io.usher.core.state;

import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Session;
import io.usher.core.state.encoding.TextHash;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * An index of sessions by user. All are in one array, at the place given by the hash of the user's name or the next
 * free one: so neither a user nor a session costs an object here. Invented names could all hash to one place; but a
 * caller who may assign sessions to invented names could as well take every seat.
 */
final class SessionsByUser {

    private static final int FIRST_LENGTH = 16;
    /** Hash of a free place. */
    private static final int FREE = 0;
    /** Spreads hashes of similar names: 2^32 over the golden ratio. */
    private static final int SPREAD = 0x9E3779B9;

    private Session[] sessions = new Session[FIRST_LENGTH];
    private int[] hashes = new int[FIRST_LENGTH];
    private int size;
    private NameForm names;

    /** @param names decides which names are the same user */
    SessionsByUser(NameForm names) {
        this.names = names;
    }

    /** The rule for equal names has changed, without any effect on the users of these sessions. */
    void name(NameForm changed) {
        names = changed;
    }

    /** In order of id, so that a restored broker lists the same. */
    List<Session> of(UserName user) {
        String name = names.user(user);
        int hash = hash(name);
        List<Session> found = List.of();
        for (int place = home(hash); hashes[place] != FREE; place = next(place)) {
            if (hashes[place] == hash && isOf(sessions[place], name)) {
                found = found.isEmpty() ? new ArrayList<>(1) : found;
                found.add(sessions[place]);
            }
        }
        if (found.size() > 1) {
            found.sort(Comparator.comparing(Session::created));
        }
        return found;
    }

    /** Adds a new session. */
    void add(Session session) {
        if (2 * size == sessions.length) {
            grow();
        }
        int hash = hash(names.user(session.user()));
        put(hash, session, home(hash));
        size++;
    }

    /** Updates a present session. */
    void replace(Session session) {
        sessions[placeOf(session)] = session;
    }

    /** Removes a present session. */
    void remove(Session session) {
        int gap = placeOf(session);
        // A search ends at a gap, so a session that the gap would hide moves into it.
        for (int place = next(gap); hashes[place] != FREE; place = next(place)) {
            if (distance(home(hashes[place]), place) >= distance(gap, place)) {
                sessions[gap] = sessions[place];
                hashes[gap] = hashes[place];
                gap = place;
            }
        }
        sessions[gap] = null;
        hashes[gap] = FREE;
        size--;
    }

    private int placeOf(Session session) {
        int place = home(hash(names.user(session.user())));
        while (!sessions[place].created().equals(session.created())) {
            place = next(place);
        }
        return place;
    }

    /**
     * Puts a session into the first free place.
     *
     * @param from where to start; all places from its home to there must be taken
     * @return the place
     */
    private int put(int hash, Session session, int from) {
        int place = from;
        while (hashes[place] != FREE) {
            place = next(place);
        }
        sessions[place] = session;
        hashes[place] = hash;
        return place;
    }

    private void grow() {
        Session[] oldSessions = sessions;
        int[] oldHashes = hashes;
        sessions = new Session[2 * oldSessions.length];
        hashes = new int[sessions.length];
        // How far the sessions of each home reach: otherwise each new session of an account that thousands share would
        // walk past all others.
        int[] reach = new int[sessions.length];
        for (int i = 0; i < oldSessions.length; i++) {
            if (oldHashes[i] != FREE) {
                int home = home(oldHashes[i]);
                int place = put(oldHashes[i], oldSessions[i], (home + reach[home]) & (sessions.length - 1));
                reach[home] = distance(home, place);
            }
        }
    }

    private boolean isOf(Session session, String name) {
        return session.isOf(name) || names.user(session.user()).equals(name);
    }

    private static int hash(String name) {
        int hash = SPREAD * TextHash.of(name);
        return hash == FREE ? 1 : hash;
    }

    /** The highest bits, since they depend on the whole name. */
    private int home(int hash) {
        return hash >>> (Integer.numberOfLeadingZeros(sessions.length) + 1);
    }

    private int next(int place) {
        return (place + 1) & (sessions.length - 1);
    }

    private int distance(int from, int to) {
        return (to - from) & (sessions.length - 1);
    }
}
