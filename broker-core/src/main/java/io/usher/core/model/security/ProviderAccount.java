package io.usher.core.model.security;

/**
 * An account at an OpenID Connect provider. Unlike its name, its subject is never given to another person.
 *
 * @param providerSha256 SHA-256 of the issuer and the portal's client id, in hexadecimal: some providers give each
 *     client other subjects
 * @param subjectSha256 SHA-256 of the claim {@code sub}, in hexadecimal
 */
public record ProviderAccount(String providerSha256, String subjectSha256) {

    public ProviderAccount {
        JoinToken.requireHash(providerSha256);
        JoinToken.requireHash(subjectSha256);
    }
}
