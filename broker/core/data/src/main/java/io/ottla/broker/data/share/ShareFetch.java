package io.ottla.broker.data.share;

import io.ottla.broker.data.partition.Arrival;
import io.ottla.broker.data.share.session.ShareSession;
import io.ottla.broker.shard.ShardMessage;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.decide.ApiError;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedMap;

/**
 * Acquires records for one request. The fetch visits its partitions one after the other, so that its limits hold for
 * all of them together. It belongs to the shard that it is visiting.
 *
 * <pre>
 *   VISIT the partitions ──records, an error, or time is up──► answered
 *     ▲        │ nothing
 *     │        ▼
 *     └────── WAIT        A fetch that wants more than one byte begins here.
 * </pre>
 */
public final class ShareFetch {
    private final SharePartitions shares;
    private final ShareSession session;
    private final ShareTerms terms;
    private final Reply reply;
    private final SequencedMap<ShareTable, List<ShareTarget>> targets = new LinkedHashMap<>();
    private final Queue<ShareTarget> unvisited = new ArrayDeque<>();
    private final List<Delivery> deliveries = new ArrayList<>();
    private final ShareBudget budget;

    /** In {@link ShardTurn#steadyMs} of the first partition's shard. */
    private long deadlineMs;

    private boolean mustAnswer;

    /** Receives the outcome on any shard. One of the methods is called, once. */
    public interface Reply {
        /** @param deliveries lacks the partitions that were not visited, are loading, or have a full window */
        void fetched(List<Delivery> deliveries);

        void failed(Throwable cause);
    }

    public ShareFetch(SharePartitions shares, ShareSession session, ShareTerms terms, Reply reply) {
        this.shares = shares;
        this.session = session;
        this.terms = terms;
        this.reply = reply;
        this.budget = new ShareBudget(terms);
    }

    /** Starts the fetch, from any thread. */
    public void start(List<ShareTarget> wanted) {
        if (wanted.isEmpty()) {
            reply.fetched(List.of());
            return;
        }
        for (ShareTarget target : wanted) {
            targets.computeIfAbsent(shares.tableOf(target), any -> new ArrayList<>())
                    .add(target);
        }
        moveTo(first(), () -> {
            deadlineMs = first().turn().exactSteadyMs() + terms.maxWaitMs();
            if (terms.minBytes() > 1) {
                await();
            } else {
                beginRound(false);
            }
        });
    }

    private ShareTable first() {
        return targets.firstEntry().getKey();
    }

    /** Counts from the start of the burst, as the timers do. */
    private long timeLeftMs() {
        return deadlineMs - first().turn().steadyMs();
    }

    private void await() {
        new ShareWait(targets, session, terms.minBytes(), this::beginRound).begin(timeLeftMs());
    }

    private void beginRound(boolean timeIsUp) {
        mustAnswer = timeIsUp || first().turn().exactSteadyMs() >= deadlineMs;
        deliveries.clear();
        targets.values().forEach(unvisited::addAll);
        visit(first());
    }

    private void visit(ShareTable here) {
        while (!unvisited.isEmpty() && !budget.isSpent() && session.isOpen()) {
            ShareTable owner = shares.tableOf(unvisited.element());
            if (owner != here) {
                moveTo(owner, () -> visit(owner));
                return;
            }
            if (!acquire(here, unvisited.remove())) {
                return;
            }
        }
        if (mustAnswer || !session.isOpen()) {
            reply.fetched(deliveries);
        } else {
            moveTo(first(), this::await);
        }
    }

    /** Returns false if the records have to come from the disk first. The round goes on after that. */
    private boolean acquire(ShareTable table, ShareTarget target) {
        // The client may have lost its right while it waited.
        ErrorCode refusal = terms.access()
                        .sees(Operation.READ, ResourceKind.TOPIC, target.name().topic())
                ? table.refusal(target)
                : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
        if (refusal != ErrorCode.NONE) {
            add(Delivery.failed(target, refusal));
            return true;
        }
        Optional<ApiError> overBudget = table.overBudget(session.groupId(), target);
        if (overBudget.isPresent()) {
            add(Delivery.failed(target, overBudget.get()));
            return true;
        }
        LedShare share = table.load(session.groupId(), target);
        if (!share.canDeliver()) {
            // The load is tried again, so its failure does not end the wait.
            share.loadFailure().ifPresent(failure -> deliveries.add(Delivery.failed(target, failure)));
            return true;
        }
        if (share.remoteBatches().filter(Arrival::hasFailed).isPresent()) {
            // The download is tried again too.
            deliveries.add(Delivery.failed(target, ErrorCode.KAFKA_STORAGE_ERROR));
            return true;
        }
        return new ShareRead(table, share, session, budget, this::add, () -> moveTo(table, () -> visit(table))).start();
    }

    private void add(Delivery delivery) {
        deliveries.add(delivery);
        budget.spend(delivery);
        mustAnswer |= delivery.isNews() || terms.minBytes() <= 0;
    }

    private void moveTo(ShareTable table, Runnable step) {
        table.shard().sendEvenIfFull(new ShardMessage() {
            @Override
            public void deliver(ShardTurn turn) {
                step.run();
            }

            @Override
            public void failed(Throwable cause) {
                deliveries.forEach(Delivery::release);
                reply.failed(cause);
            }
        });
    }
}
