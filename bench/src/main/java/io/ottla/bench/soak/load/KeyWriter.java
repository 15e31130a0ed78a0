package io.ottla.bench.soak.load;

import io.ottla.bench.soak.history.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.TopicPartition;

/**
 * Writes keys to the compacted topic. Most keys change a few times, and are then deleted for good, so a key that returns
 * stays in sight. A few keys last through the run, and seldom change.
 */
final class KeyWriter implements Workload {
    private static final int LASTING_KEYS = 20;
    private static final int PASSING_KEYS = 20;

    private final Stage stage;
    private final boolean isTransactional;
    private final LongAdder deletions;

    /** The numbers of the keys from here up to {@code next} are not surely deleted yet. */
    private long oldest = LASTING_KEYS;

    private long next = LASTING_KEYS + PASSING_KEYS;

    KeyWriter(Stage stage, boolean isTransactional) {
        this.stage = stage;
        this.isTransactional = isTransactional;
        stage.lasting(Topic.COMPACTED);
        deletions = stage.counter("keys deleted");
    }

    @Override
    public void live(Life life) throws InterruptedException, ExecutionException {
        try (Sender sender =
                isTransactional ? Sender.transactional(stage, life) : new Sender(stage, life.client(), Map.of())) {
            while (life.goesOnAfter(1_000)) {
                boolean counts = !isTransactional || !life.oneIn(4);
                if (isTransactional) {
                    sender.begin();
                }
                write(sender, life, counts).get();
                if (isTransactional) {
                    sender.end(counts);
                }
                if (counts) {
                    oldest++;
                    next++;
                    deletions.increment();
                    life.progressed();
                }
            }
        }
    }

    /** The oldest key gets only tombstones, since one without an answer may still arrive. */
    private CompletableFuture<Void> write(Sender sender, Life life, boolean counts) {
        List<CompletableFuture<Long>> sent = new ArrayList<>();
        sent.add(send(sender, next, false));
        sent.add(send(sender, life.random().nextLong(oldest + 1, next), false));
        sent.add(send(sender, oldest, true));
        if (!counts || life.oneIn(5)) {
            // An aborted tombstone must leave its key alone.
            sent.add(send(sender, life.random().nextInt(LASTING_KEYS), !counts));
        }
        return CompletableFuture.allOf(sent.toArray(CompletableFuture[]::new));
    }

    /** The two writers have the even and the odd keys. */
    private CompletableFuture<Long> send(Sender sender, long number, boolean isTombstone) {
        TopicPartition log = Topic.COMPACTED.partitions().get((int) (number % Topic.COMPACTED.partitionCount()));
        return sender.send(log, 2 * number + (isTransactional ? 1 : 0), isTombstone, Event.NONE);
    }
}
