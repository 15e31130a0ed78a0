package io.ottla.schemas.image;

import java.util.Map;
import java.util.UUID;

/**
 * A schema under a subject.
 *
 * @param id unique in the subject's context
 * @param isDeleted true after a soft delete. The id still resolves
 * @param otherFields the fields of its record that only another registry knows
 */
public record Version(
        VersionKey key, int id, UUID guid, Schema schema, boolean isDeleted, Map<String, Object> otherFields) {

    public SubjectName subject() {
        return key.subject();
    }

    public int number() {
        return key.number();
    }

    public String context() {
        return key.subject().context();
    }

    public boolean isLive() {
        return !isDeleted;
    }

    public Version deleted() {
        return new Version(key, id, guid, schema, true, otherFields);
    }
}
