package io.ottla.storage.remote;

/**
 * A leader's note of its log's start. Both numbers are in the key, so a write that arrives late cannot lower a start.
 * The content is a copy of the manifests, which saves the next leader a request for each.
 */
public record Summary(int leaderEpoch, long logStartOffset) implements Comparable<Summary> {
    /** True if {@code other} adds nothing to this summary. */
    public boolean supersedes(Summary other) {
        return !equals(other) && other.leaderEpoch <= leaderEpoch && other.logStartOffset <= logStartOffset;
    }

    @Override
    public int compareTo(Summary other) {
        int order = Integer.compare(leaderEpoch, other.leaderEpoch);
        return order != 0 ? order : Long.compare(logStartOffset, other.logStartOffset);
    }
}
