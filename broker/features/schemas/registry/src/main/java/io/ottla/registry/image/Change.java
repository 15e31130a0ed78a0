package io.ottla.registry.image;

import java.util.Map;
import java.util.Optional;

/** What one record of the topic does to the {@link Registry}. */
public sealed interface Change {

    /** Adds a version, or replaces it, as a soft delete does. */
    record PutVersion(Version version) implements Change {}

    /** Deletes a version for good. */
    record RemoveVersion(VersionKey key) implements Change {}

    /** Soft-deletes a subject's versions up to a number. */
    record DeleteSubject(SubjectName subject, int highestNumber) implements Change {}

    /** @param config empty to remove it */
    record SetConfig(SubjectName subject, Optional<Config> config) implements Change {}

    /** @param mode empty to remove it */
    record SetMode(SubjectName subject, Optional<Mode> mode) implements Change {}

    /** Keeps the highest id of each context in use. Clients may still have it after its schema is gone. */
    record ReserveIds(Map<String, Integer> highestIds) implements Change {}
}
