package io.usher.core.model.factor;

import io.usher.core.model.LogTime;

/**
 * The help desk's permission to enroll one factor.
 *
 * @param secretSha256 SHA-256 of the link's secret, in hexadecimal
 */
public record EnrollmentLink(String secretSha256, LogTime ends) {}
