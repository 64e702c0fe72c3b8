package io.usher.core.decide.upgrade;

/**
 * A change of someone's access by the upgrade, which an administrator should review.
 *
 * @param subject what has changed, as its kind says
 * @param detail as its kind says; may be empty
 */
public record AccessChange(Kind kind, String subject, String detail) {
    /** The names of the constants are stored. */
    public enum Kind {
        /** Host accounts keep their roles. */
        HOST_ACCOUNTS,
        /** A sign-in is shorter than a working day, and now ends its tunnels. */
        TUNNELS,
        /** Enrollment of a second factor with the password alone gets an end. */
        ENROLLMENT,
        /** The certificate of the machine in the subject loses the role in the detail. */
        MACHINE,
        /** The group in the subject loses the role in the detail. */
        ROLE_OF_GROUP,
        /** The group in the subject no longer matches the rule in the detail. */
        RULE_OF_GROUP,
        /** The users of the domain in the subject, of whom the detail names some, are no longer those without one. */
        DOMAIN,
        /** The user in the subject loses the role in the detail. */
        ROLE_OF_USER,
        /** The rule in the subject refuses users whose groups are unknown, of whom the detail names some. */
        UNKNOWN_GROUPS,
        /** The same for users whose client's name or operating system is unknown. */
        UNKNOWN_CLIENT,
        /**
         * The resource in the subject gets the blocked transfers of that in the detail, with which it shares a pool.
         */
        POOL_BLOCK,
        /** The identity in the subject is an auditor, and loses the sign-ins and decisions. */
        AUDITOR
    }

    /** How the site's configuration names it. */
    String id() {
        boolean hasExamples = kind == Kind.DOMAIN || kind == Kind.UNKNOWN_GROUPS || kind == Kind.UNKNOWN_CLIENT;
        return (kind.name() + " " + subject + " " + (hasExamples ? "" : detail)).strip();
    }
}
