package io.usher.core.model.security;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import java.util.Arrays;
import java.util.List;

/** A fact about a user that the site keeps for a while. */
public sealed interface UserRecord permits SignIn, KnownGroups, KnownBrowser, LinkedAccount {

    /** Position of the command that recorded it. */
    LogPosition id();

    UserName user();

    /** The expiry time. Records of one kind expire roughly in the order of their ids. */
    LogTime ends();

    /** An estimate of the memory that it takes, the same on every broker. */
    long bytes();

    default boolean isOver(LogTime now) {
        return !ends().isAfter(now);
    }

    /** The estimate for a record with these names, its place in the indexes included. */
    static long bytesOf(List<?>... names) {
        return 500
                + Arrays.stream(names)
                        .flatMap(List::stream)
                        .mapToLong(name -> 64 + name.toString().length())
                        .sum();
    }
}
