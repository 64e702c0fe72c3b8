package io.usher.core.model.factor;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogTime;

/**
 * The help desk's permission to enroll one factor.
 *
 * @param secretSha256 SHA-256 of the link's secret, in hexadecimal
 * @param excludesStaff whether an operator made the link, so that it is void for an account with a role
 */
public record EnrollmentLink(
        String secretSha256,
        LogTime ends,
        @AddedLater(level = 5) boolean excludesStaff) {}
