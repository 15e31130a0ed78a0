package io.ottla.broker.coordinator.group.offset;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.record.group.OffsetCommitKey;
import io.ottla.wire.record.group.OffsetCommitValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares {@link OffsetBook} with a simple model that searches the whole history each time. The history is a random
 * mix of commits, removals and transactions.
 */
class OffsetBookModelTest {
    private static final List<String> GROUPS = List.of("g0", "g1");
    private static final int PARTITIONS = 2;
    private static final int PRODUCERS = 3;
    private static final int STEPS = 2_000;

    private final OffsetBook book = new OffsetBook();
    private final List<Written> history = new ArrayList<>();

    /** A commit of one partition's offset. */
    private static final class Written {
        private static final long NO_PRODUCER = -1;

        private final OffsetCommitKey key;
        private final long offset;
        private final long producerId;
        private Fate fate;

        private enum Fate {
            COUNTS,
            PENDING,
            VOID
        }

        private Written(OffsetCommitKey key, long offset, long producerId) {
            this.key = key;
            this.offset = offset;
            this.producerId = producerId;
            this.fate = producerId == NO_PRODUCER ? Fate.COUNTS : Fate.PENDING;
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void theLatestCommittedOffsetCounts(long seed) {
        Random random = new Random(seed);
        for (int step = 0; step < STEPS; step++) {
            OffsetCommitKey key =
                    CommittedOffset.key(GROUPS.get(random.nextInt(GROUPS.size())), "topic", random.nextInt(PARTITIONS));
            long producerId = random.nextInt(PRODUCERS);
            switch (random.nextInt(10)) {
                case 0, 1, 2 -> commit(new Written(key, step, Written.NO_PRODUCER));
                case 3, 4, 5, 6 -> commit(new Written(key, step, producerId));
                case 7 -> remove(key);
                default -> end(producerId, random.nextBoolean());
            }
            check("seed " + seed + ", step " + step);
        }
    }

    private void commit(Written written) {
        history.add(written);
        OffsetCommitValue value = new OffsetCommitValue().offset(written.offset);
        if (written.producerId == Written.NO_PRODUCER) {
            book.apply(written.key, value);
        } else {
            book.applyPending(written.producerId, written.key, value);
        }
    }

    private void remove(OffsetCommitKey key) {
        history.removeIf(written -> written.key.equals(key));
        book.apply(key, null);
    }

    private void end(long producerId, boolean committed) {
        history.stream()
                .filter(written -> written.producerId == producerId && written.fate == Written.Fate.PENDING)
                .forEach(written -> written.fate = committed ? Written.Fate.COUNTS : Written.Fate.VOID);
        book.endTransaction(producerId, committed);
    }

    private void check(String when) {
        for (String groupId : GROUPS) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                OffsetCommitKey key = CommittedOffset.key(groupId, "topic", partition);
                long expected = -1;
                boolean pending = false;
                for (Written written : history) {
                    if (written.key.equals(key)) {
                        expected = written.fate == Written.Fate.COUNTS ? written.offset : expected;
                        pending |= written.fate == Written.Fate.PENDING;
                    }
                }
                CommittedOffset found = book.get(groupId, "topic", partition);
                assertThat(found == null ? -1 : found.offset()).as(when).isEqualTo(expected);
                assertThat(book.isPending(groupId, "topic", partition)).as(when).isEqualTo(pending);
            }
        }
    }
}
