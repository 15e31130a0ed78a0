package io.ottla.storage.remote;

/** The records that a segment holds for a log. From {@code toOffset} on, the segment may have those of another branch. */
public record RemoteSpan(RemoteSegment segment, long fromOffset, long toOffset) {
    /** True if the segment's last record is of the log. Only then its producer snapshot fits the log. */
    public boolean reachesEnd() {
        return toOffset == segment.nextOffset();
    }
}
