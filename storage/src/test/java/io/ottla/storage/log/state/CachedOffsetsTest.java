package io.ottla.storage.log.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests which records are estimated to be in the kernel's page cache. A new age begins each time that the log's thread
 * has written or read a fixed number of bytes. In these examples, the age is 5:
 *
 * <ul>
 *   <li>{@code noteRead(10, 20, 1_000, 5)}: the records at the offsets 10 to 19, and 1,000 bytes after them, were read
 *       from disk. So a reader that starts at one of these offsets finds its next 1,000 bytes in the cache.
 *   <li>{@code has(99, 1_000, 5)}: are the 1,000 bytes from offset 99 on cached?
 *   <li>{@code next(99, 1_000)}: at which offset should reading ahead begin for a reader at offset 99? Empty if the
 *       same offset was returned before, or if the reader does not need more records soon.
 * </ul>
 */
class CachedOffsetsTest {
    /** The log was opened in age 5, and ended at offset 100. */
    private final CachedOffsets cached = new CachedOffsets(100, 5);

    @Test
    void recordsFromBeforeTheStartAreNotCached() {
        cached.noteWritten(100, 5);

        assertThat(cached.has(99, 1_000, 5)).isFalse();
        assertThat(cached.has(100, 1_000, 5)).isTrue();
    }

    @Test
    void writtenRecordsAreCachedForTwoAges() {
        cached.noteWritten(100, 5);
        cached.noteWritten(200, 6);
        cached.noteWritten(250, 6);

        assertThat(cached.has(100, 1_000, 6)).isTrue();
        assertThat(cached.has(199, 1_000, 7)).isFalse();
        assertThat(cached.has(200, 1_000, 7)).isTrue();
        assertThat(cached.has(200, 1_000, 8)).isFalse();
    }

    @Test
    void newRecordsDoNotMakeOldOnesCached() {
        cached.noteWritten(100, 5);
        cached.noteWritten(200, 9);

        assertThat(cached.has(199, 1_000, 9)).isFalse();
        assertThat(cached.has(200, 1_000, 9)).isTrue();
    }

    @Test
    void recordsWrittenAfterATruncationAreCached() {
        cached.noteWritten(40, 5);

        assertThat(cached.has(40, 1_000, 5)).isTrue();
    }

    @Test
    void readRecordsAreCachedForTwoAges() {
        cached.noteRead(10, 20, 1_000, 5);

        assertThat(cached.has(9, 1_000, 5)).isFalse();
        assertThat(cached.has(10, 1_000, 5)).isTrue();
        assertThat(cached.has(19, 1_000, 6)).isTrue();
        assertThat(cached.has(20, 1_000, 6)).isFalse();
        assertThat(cached.has(10, 1_000, 7)).isFalse();
    }

    @Test
    void aLargerReadThanTheLastOneIsNotCached() {
        cached.noteRead(10, 20, 1_000, 5);

        assertThat(cached.has(10, 1_001, 5)).isFalse();
    }

    @Test
    void forgetsTheOldestOfTooManyRanges() {
        for (long first = 0; first < 2 * 17; first += 2) {
            cached.noteRead(first, first + 1, 1_000, 5);
        }

        assertThat(cached.has(0, 1_000, 5)).isFalse();
        assertThat(cached.has(2, 1_000, 5)).isTrue();
        assertThat(cached.has(32, 1_000, 5)).isTrue();
    }

    @Test
    void joinsConsecutiveReads() {
        for (int i = 0; i < 17; i++) {
            cached.noteRead(i, i + 1, 1_000, 5);
        }

        assertThat(cached.has(0, 1_000, 5)).isTrue();
        assertThat(cached.has(16, 1_000, 5)).isTrue();
    }

    @Test
    void joinsReadsThatEndOutOfOrder() {
        cached.noteRead(0, 10, 1_000, 5);
        cached.noteRead(15, 30, 1_000, 5);

        cached.noteRead(10, 20, 1_000, 5);

        assertThat(cached.next(9, 1_000)).isEmpty();
        assertThat(cached.next(15, 1_000)).hasValue(30);
    }

    @Test
    void readsAheadOnlyForTheFirstReader() {
        cached.noteRead(0, 10, 1_000, 5);
        cached.noteRead(10, 20, 1_000, 5);

        assertThat(cached.next(9, 1_000)).isEmpty();
        assertThat(cached.next(10, 1_000)).hasValue(20);
        assertThat(cached.next(11, 1_000)).isEmpty();
    }
}
