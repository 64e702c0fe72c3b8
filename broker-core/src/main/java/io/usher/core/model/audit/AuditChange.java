package io.usher.core.model.audit;

/**
 * One changed field in an audit entry. Long texts are cut.
 *
 * @param object owner of the field, such as pools/office
 * @param field name of the field
 * @param before former value; empty where there was none
 * @param after new value; empty where there is none
 */
public record AuditChange(String object, String field, String before, String after) {}
