package io.usher.core.model.resource;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.SecuritySettings;

/** Where access rules treat the domain of a group as the site treats that of a user. */
public enum GroupMatch {
    /** Nowhere: below feature level 5. */
    EXACT,
    /** Only where a match counts against the user, so that an upgrade gives nobody more access. */
    TO_RESTRICT,
    /** In all rules, whatever precedes a backslash or follows an '@': below feature level 7. */
    LIKE_USERS,
    /** Where a match counts against the user, and elsewhere for the domains that the site knows. */
    KNOWN_DOMAINS;

    /** The rule of a site. */
    public static GroupMatch of(FeatureLevel level, SecuritySettings settings) {
        if (level.covers(FeatureLevel.ALWAYS_STRICT)) {
            return KNOWN_DOMAINS;
        }
        if (!level.covers(FeatureLevel.GROUP_DOMAINS)) {
            return EXACT;
        }
        return settings.groupsFollowDomains() ? LIKE_USERS : TO_RESTRICT;
    }

    /** The form of a group where a match counts for the user. */
    String granting(String group, NameForm names) {
        return this == LIKE_USERS ? names.user(group) : names.group(group);
    }

    /** Whether a match that counts against the user holds, which may be too wide. */
    boolean restricts(String named, String group, NameForm names) {
        return this == EXACT ? names.group(named).equals(names.group(group)) : names.mayBeGroup(named, group);
    }
}
