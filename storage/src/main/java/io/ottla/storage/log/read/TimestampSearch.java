package io.ottla.storage.log.read;

/** The result of a search by timestamp. */
public sealed interface TimestampSearch {
    record Found(FoundOffset record) implements TimestampSearch {}

    record NothingFound() implements TimestampSearch {}

    /** The first record that matches follows lost ones, which may match too. A repair may bring them back. */
    record BehindDamage() implements TimestampSearch {}

    /** Nothing was found yet, after much reading. Let the thread do other work, then go on from {@code nextOffset}. */
    record Unfinished(long nextOffset) implements TimestampSearch {}
}
