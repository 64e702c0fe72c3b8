package io.usher.core.model.security;

import io.usher.core.model.Identifier;

/**
 * Two names of one domain, such as CORP in {@code CORP\vera} and corp.example in {@code vera@corp.example}.
 *
 * @param alias the other name; empty for users who are named without a domain
 * @param domain the canonical name, 1 to 255 characters
 */
public record DomainAlias(String alias, String domain) {

    /** Maximum characters of a name, as in DNS. */
    public static final int MAX_LENGTH = 255;

    public DomainAlias {
        if (!alias.isEmpty() && !NameForm.isVisible(alias)) {
            throw new IllegalArgumentException("a domain alias must be empty or contain visible characters");
        }
        alias = NameForm.spelling(require("domain alias", alias));
        domain = NameForm.spelling(require("name of a domain", domain));
        if (!NameForm.isVisible(domain)) {
            throw new IllegalArgumentException("the name of a domain must not be empty");
        }
        if (domain.equals(alias)) {
            throw new IllegalArgumentException("a domain must not be an alias of itself, found '" + domain + "'");
        }
    }

    private static String require(String kind, String name) {
        if (name.indexOf('\\') >= 0 || name.indexOf('@') >= 0) {
            throw new IllegalArgumentException(kind + " must not contain '\\' or '@', found '" + name + "'");
        }
        return Identifier.requireText(kind, name, MAX_LENGTH);
    }
}
