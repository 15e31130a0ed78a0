package io.ottla.broker.schemas;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.shard.Pool;
import io.ottla.registry.decide.Reason;
import io.ottla.registry.decide.Refusal;
import io.ottla.registry.topic.SchemaTopic;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/** Finds the topic's end, and waits for the reader. Calls that come during a round share the next. Any thread may call. */
final class CatchUps {
    private static final long PATIENCE_MS = 5_000;
    private static final long PAUSE_MS = 50;

    private final SchemaEnvironment node;
    private final Brokers brokers;
    private final TopicReader reader;
    private final Pool thread;

    /** The round that has yet to begin; null if no call waits for one. */
    private final AtomicReference<CompletableFuture<Reading>> next = new AtomicReference<>();

    /** Until this steady time, a round makes only one attempt. Owned by the thread. */
    private long outageEndMs = Long.MIN_VALUE;

    CatchUps(SchemaEnvironment node, Brokers brokers, TopicReader reader, Pool thread) {
        this.node = node;
        this.brokers = brokers;
        this.reader = reader;
        this.thread = thread;
    }

    /** Completes with all records that were committed before the call, or fails with a {@link Refusal}. */
    CompletableFuture<Reading> begin() {
        CompletableFuture<Reading> own = new CompletableFuture<>();
        CompletableFuture<Reading> shared = next.compareAndExchange(null, own);
        if (shared != null) {
            return shared;
        }
        thread.execute(waiting -> {
            next.set(null);
            try {
                own.complete(insist(node.deadline(PATIENCE_MS, waiting)));
            } catch (RuntimeException failed) {
                own.completeExceptionally(failed);
            }
        });
        return own;
    }

    /** Only the first round of an outage waits for its end, since each round holds up the connections of producers. */
    private Reading insist(Deadline deadline) {
        boolean isInOutage = node.steadyMs().getAsLong() < outageEndMs;
        outageEndMs = Long.MIN_VALUE;
        while (true) {
            CompletableFuture<Void> news = reader.news();
            try {
                return attempt(deadline);
            } catch (UnavailableException unavailable) {
                deadline.within(PAUSE_MS).awaitEnd(news);
                if (isInOutage || deadline.isOver()) {
                    outageEndMs = node.steadyMs().getAsLong() + PATIENCE_MS;
                    throw new Refusal(
                            Reason.STORE_FAILS,
                            "The topic " + SchemaTopic.NAME + " cannot be read: " + unavailable.getMessage() + ".");
                }
            }
        }
    }

    private Reading attempt(Deadline deadline) throws UnavailableException {
        ClusterView view = node.views().get();
        Leader leader = Leader.in(view);
        leader.checkPresence();
        CompletableFuture<Void> confirmed =
                Witnesses.in(view, node.network().brokers()).confirm(leader, node.id(), brokers);
        // The request for an offset names no topic id. The reader's answers show that the leader has this topic.
        reader.await(leader, 0, deadline);
        long endOffset = leader.hasTopic() ? brokers.offsetAt(PartitionReads.LATEST, leader, deadline) : 0;
        deadline.await(confirmed, "too few brokers respond");
        return reader.await(leader, endOffset, deadline);
    }
}
