package io.ottla.broker.data.replica;

import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardOverloadedException;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the active controller for changes of in-sync replicas. When a broker fails or comes back, very many partitions
 * change at once. So the changes of all shards are collected, and sent in one request at a time. Owned by one of the
 * shards.
 */
public final class InSyncChanges {
    /**
     * The highest number of changes in one request. The controller decides a request in one turn, and serves neither
     * Raft nor heartbeats meanwhile. Its own steps have the same size.
     */
    private static final int CHANGES_MAX = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(InSyncChanges.class);

    private final Shard home;
    private final ToController controller;
    /** The changes for the next request. A partition has one at most, since only its newest change can succeed. */
    private final Map<ReplicaId, Asked> waiting = new LinkedHashMap<>();

    private boolean inFlight;

    /**
     * A change that the leader of a partition asks for.
     *
     * @param answer called with the outcome, on any thread. Not called if a newer change of the partition replaces this
     *     change before it is sent
     */
    public record Asked(Uuid topicId, int partition, InSyncChange change, Consumer<InSyncAnswer> answer) {}

    /** Sends changes to the active controller, in AlterPartition requests. */
    @FunctionalInterface
    public interface ToController {
        /**
         * Sends one request.
         *
         * @param answers called once, on any thread, with one answer for each change, in the same order. If the whole
         *     request fails, its error is the answer to each change
         */
        void send(List<Asked> changes, Consumer<List<InSyncAnswer>> answers);
    }

    /** @param home the shard that owns this object */
    public InSyncChanges(Shard home, ToController controller) {
        this.home = home;
        this.controller = controller;
    }

    /**
     * Queues a change. Called from any thread. If the shard is overloaded, the answer is {@link InSyncAnswer.Unsent}.
     */
    public void ask(Asked change) {
        try {
            home.send(turn -> {
                waiting.put(new ReplicaId(change.topicId(), change.partition()), change);
                // All changes that arrive in this burst go into one request.
                turn.atEndOfBurst(end -> sendNext());
            });
        } catch (ShardOverloadedException full) {
            change.answer().accept(new InSyncAnswer.Unsent());
        }
    }

    private void sendNext() {
        if (inFlight || waiting.isEmpty()) {
            return;
        }
        List<Asked> sent = takeNext();
        inFlight = true;
        try {
            controller.send(sent, answers -> home.sendEvenIfFull(turn -> answered(sent, answers)));
        } catch (RuntimeException failure) {
            LOG.error("Could not ask for {} changes of in-sync replicas", sent.size(), failure);
            answered(sent, Collections.nCopies(sent.size(), new InSyncAnswer.Unsent()));
        }
    }

    private List<Asked> takeNext() {
        List<Asked> next = new ArrayList<>();
        Iterator<Asked> all = waiting.values().iterator();
        while (all.hasNext() && next.size() < CHANGES_MAX) {
            next.add(all.next());
            all.remove();
        }
        return next;
    }

    private void answered(List<Asked> sent, List<InSyncAnswer> answers) {
        inFlight = false;
        for (int i = 0; i < sent.size(); i++) {
            sent.get(i).answer().accept(answers.get(i));
        }
        sendNext();
    }
}
