package io.ottla.schemas.image;

/** Names one version of a subject. */
public record VersionKey(SubjectName subject, int number) {
    @Override
    public String toString() {
        return "version " + number + " of subject '" + subject + "'";
    }
}
