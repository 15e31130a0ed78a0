package io.ottla.storage.log.read;

/**
 * The result of a search for an offset.
 *
 * @param offset -1 if the search has found nothing; the other values are then -1, too
 * @param timestampMs the timestamp of the found record; -1 if the search was for the start or the end of the log
 * @param leaderEpoch the leader epoch at the offset; -1 if it is unknown
 */
public record FoundOffset(long offset, long timestampMs, int leaderEpoch) {}
