package io.ottla.registry.image;

import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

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

    /** Its GUID, and those that other registries and releases give a schema with metadata or rules. Records may have any. */
    public Stream<UUID> guids() {
        return schema.contract().equals(Contract.NONE)
                ? Stream.of(guid)
                : Stream.concat(
                        Stream.of(guid, schema.digest(), Digests.asInRelease1(schema)),
                        Digests.storedIn(otherFields).stream());
    }

    public Version deleted() {
        return new Version(key, id, guid, schema, true, otherFields);
    }
}
