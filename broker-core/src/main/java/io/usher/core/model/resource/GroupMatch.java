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
    /** In all rules. */
    LIKE_USERS;

    /** The rule of a site. */
    public static GroupMatch of(FeatureLevel level, SecuritySettings settings) {
        if (!level.covers(FeatureLevel.ACCOUNT_PROTECTION)) {
            return EXACT;
        }
        return settings.groupsFollowDomains() ? LIKE_USERS : TO_RESTRICT;
    }

    String form(String group, NameForm names, boolean restricts) {
        return this == LIKE_USERS || (this == TO_RESTRICT && restricts) ? names.user(group) : names.group(group);
    }
}
