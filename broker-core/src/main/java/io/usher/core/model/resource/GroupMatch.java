package io.usher.core.model.resource;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.security.GroupNames;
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
    /** Where a match counts against the user, and elsewhere for the domains that {@link GroupNames} knows. */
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
    GroupNames.Group granting(String group, GroupNames rule) {
        return switch (this) {
            case EXACT, TO_RESTRICT -> new GroupNames.Group(rule.names().group(group), "");
            case LIKE_USERS -> new GroupNames.Group(rule.names().user(group), "");
            case KNOWN_DOMAINS -> rule.parse(group);
        };
    }

    /** The form of a group where a match counts against the user, and so may be too wide. */
    String restricting(String group, NameForm names) {
        return this == EXACT ? names.group(group) : names.user(group);
    }
}
