package io.usher.core.state.factor;

import io.usher.core.model.factor.SignInFactor;
import io.usher.core.model.factor.UserFactors;
import java.util.List;
import java.util.Optional;

/**
 * The second factors of a site.
 *
 * @param users in order of id
 * @param signIns in order of the sign-in's id
 */
public record FactorImage(List<UserFactors> users, List<SignInFactor> signIns) {

    public static final FactorImage EMPTY = new FactorImage(List.of(), List.of());

    public FactorImage {
        users = List.copyOf(users);
        signIns = List.copyOf(signIns);
    }

    /** The image for another site: sign-ins end, and a link may have been used since the backup was made. */
    public FactorImage withoutTokens() {
        return new FactorImage(
                users.stream()
                        .map(own -> own.link().isPresent() ? own.reset(Optional.empty()) : own)
                        .toList(),
                List.of());
    }
}
