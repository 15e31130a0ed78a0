package io.ottla.storage.log.read;

/** The result of a search by timestamp. */
public sealed interface TimestampSearch {
    record Found(FoundOffset record) implements TimestampSearch {}

    record NothingFound() implements TimestampSearch {}

    /** Records may be missing that would change the result. A repair may bring them back. */
    record AwaitsRepair() implements TimestampSearch {}

    /** Nothing was found yet, after much reading. Let the thread do other work, then go on from {@code nextOffset}. */
    record Unfinished(long nextOffset) implements TimestampSearch {}
}
