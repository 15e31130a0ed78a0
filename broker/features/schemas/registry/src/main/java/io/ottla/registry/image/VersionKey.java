package io.ottla.registry.image;

/** Names one version of a subject. */
public record VersionKey(SubjectName subject, int number) implements Comparable<VersionKey> {
    @Override
    public int compareTo(VersionKey other) {
        int order = subject.compareTo(other.subject);
        return order != 0 ? order : Integer.compare(number, other.number);
    }

    @Override
    public String toString() {
        return "version " + number + " of subject '" + subject + "'";
    }
}
