package io.usher.core.model.audit;

/**
 * The number of audit entries that newer ones have displaced.
 *
 * @param count how many
 * @param revision log index of the latest of them; 0 when there is none
 */
public record AuditForgotten(long count, long revision) {

    /** No entry was displaced. */
    public static final AuditForgotten NONE = new AuditForgotten(0, 0);
}
