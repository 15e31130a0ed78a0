package io.ottla.broker.data.share.flight;

import io.ottla.broker.data.deadletter.DeadLetters;
import io.ottla.storage.Backoff;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A share partition with a log and a coordinator. Acquired records are written as {@code first-last#deliveryCount}. */
abstract class OnSharePartition {
    static final int GAP = 0;
    static final int ACCEPT = 1;
    static final int RELEASE = 2;
    static final int REJECT = 3;
    static final int RENEW = 4;
    static final int LOCK_MS = 30_000;
    static final Backoff AT_ONCE = new Backoff(0, 0);
    static final ShareLimits USUAL = new ShareLimits(LOCK_MS, 5, 100, true, true, AT_ONCE, false, Lookahead.NONE);

    final OutlinedLog log = new OutlinedLog();
    final NaiveStore store = new NaiveStore();
    final List<DeadLetters.Range> letters = new ArrayList<>();
    SharePartition<String> partition = SharePartition.resume(store.read(), 0, USUAL, 0);
    long nowMs;

    String fetch(String member) {
        return fetch(member, new Demand(500, 500, false));
    }

    String fetch(String member, Demand demand) {
        return partition.acquire(member, select(demand), nowMs).stream()
                .map(range -> range.firstOffset() + "-" + range.lastOffset() + "#" + range.deliveryCount())
                .collect(Collectors.joining(" "));
    }

    Selection select(Demand demand) {
        Selection selection = partition.select(demand);
        log.from(partition.nextFetchOffset())
                .forEach(batch -> selection.offer(batch.baseOffset(), batch.lastOffset(), batch.isAborted()));
        return selection;
    }

    static Acknowledgement range(long firstOffset, long lastOffset, int... types) {
        return new Acknowledgement(
                firstOffset,
                lastOffset,
                IntStream.of(types).mapToObj(type -> (byte) type).toList());
    }

    /** Acknowledges, and leaves the effects to the test. */
    void send(String member, Acknowledgement... ranges) {
        partition.acknowledge(member, List.of(ranges), member, nowMs);
    }

    ErrorCode acknowledge(String member, Acknowledgement... ranges) {
        send(member, ranges);
        return settle().getLast().error();
    }

    /** Lets all writes succeed, and returns the answers. */
    List<Effects.Answer<String>> settle() {
        Effects<String> effects = partition.takeEffects();
        List<Effects.Answer<String>> answers = new ArrayList<>(effects.answers());
        letters.addAll(effects.deadLetters());
        effects.write().ifPresent(write -> {
            store.apply(write);
            partition.written(ErrorCode.NONE, null, nowMs);
            answers.addAll(settle());
        });
        return answers;
    }

    void pass(long ms) {
        nowMs += ms;
        partition.advanceTo(nowMs);
        settle();
    }

    void changeLeader() {
        partition = SharePartition.resume(store.read(), 1, partition.limits(), nowMs);
        settle();
    }
}
