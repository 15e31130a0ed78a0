package io.ottla.registry.image;

/**
 * Binds a name in a schema's text to a version of another subject.
 *
 * @param subject as the client wrote it
 */
public record Reference(String name, String subject, int version) {

    /** @param context that of the schema with this reference */
    public VersionKey target(String context) {
        return new VersionKey(SubjectName.parse(subject, context), version);
    }
}
