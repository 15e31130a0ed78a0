package io.ottla.broker.cli.balance;

import io.ottla.controller.balance.BalanceException;
import io.ottla.controller.balance.Move;
import io.ottla.controller.balance.Steps;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Makes moves, step by step: check, throttle, begin, wait for the copies, remove the throttle, elect the leaders. */
final class Mover {
    private static final Duration POLL = Duration.ofMillis(250);
    /** Long enough for the election of a controller, or the restart of a broker. */
    private static final long PATIENCE_MS = 60_000;

    private final ClusterAdmin cluster;
    private final Throttle throttle;
    private final Consumer<String> out;

    /** Requests that may be repeated. */
    private interface Attempt {
        /** Returns false to be called again. */
        boolean run(Map<TopicPartition, MetadataResponsePartition> states) throws IOException;
    }

    Mover(ClusterAdmin cluster, Throttle throttle, Consumer<String> out) {
        this.cluster = cluster;
        this.throttle = throttle;
        this.out = out;
    }

    void make(List<Move> moves) throws IOException, InterruptedException {
        List<List<Move>> steps = Steps.of(moves);
        Progress progress = new Progress(steps);
        for (List<Move> step : steps) {
            repeat(step, states -> {
                checkUnchanged(step, states);
                checkRoom(step);
                return true;
            });
            repeat(step, states -> {
                throttle.cover(step);
                cluster.begin(step);
                return true;
            });
            finish(step, progress);
        }
    }

    /** Finishes moves that have begun already. */
    void resume(List<Move> moves) throws IOException, InterruptedException {
        throttle.cover(moves);
        finish(moves, new Progress(List.of(moves)));
    }

    void removeThrottle() throws IOException, InterruptedException {
        repeat(List.of(), states -> {
            throttle.remove();
            return true;
        });
    }

    private static void checkUnchanged(List<Move> step, Map<TopicPartition, MetadataResponsePartition> states) {
        for (Move move : step) {
            var state = states.get(move.partition());
            if (state != null && !state.replicaNodes().equals(move.from())) {
                throw new BalanceException(
                        "the replicas of " + move.partition() + " have changed since the plan; run the command again");
            }
        }
    }

    private void checkRoom(List<Move> step) throws IOException {
        for (var taker : byTaker(step).entrySet()) {
            long bytes = taker.getValue().stream().mapToLong(Move::bytes).sum();
            if (bytes > cluster.disks(taker.getKey()).roomBytes()) {
                throw new BalanceException("broker " + taker.getKey()
                        + " no longer has room for its copies; run the command again for a new plan");
            }
        }
    }

    private void finish(List<Move> step, Progress progress) throws IOException, InterruptedException {
        Set<TopicPartition> names = step.stream().map(Move::partition).collect(Collectors.toSet());
        repeat(step, states -> {
            boolean isCopying =
                    cluster.moving(name -> 0).stream().map(Move::partition).anyMatch(names::contains);
            if (isCopying && progress.isDue(nowMs())) {
                out.accept(progress.report(copiedBytes(step), nowMs()));
            }
            return !isCopying;
        });
        removeThrottle();
        repeat(step, states -> settle(step, states));
        progress.endStep();
    }

    private long copiedBytes(List<Move> step) throws IOException {
        long bytes = 0;
        for (var taker : byTaker(step).entrySet()) {
            Map<TopicPartition, Long> sizes = cluster.disks(taker.getKey()).sizes();
            for (Move move : taker.getValue()) {
                bytes += Math.min(move.bytes(), sizes.getOrDefault(move.partition(), 0L));
            }
        }
        return bytes;
    }

    /** Elects the leaders, and fails until the metadata shows the outcome: a broker learns it after the controller. */
    private boolean settle(List<Move> step, Map<TopicPartition, MetadataResponsePartition> states) throws IOException {
        for (Move move : step) {
            var state = states.get(move.partition());
            if (state != null && (!state.replicaNodes().equals(move.to()) || Snapshot.awaitsElection(state))) {
                cluster.electPreferred(step);
                throw new IOException(move.partition() + " is on " + state.replicaNodes() + " with leader "
                        + state.leaderId() + ", while the plan says " + move.to());
            }
        }
        return true;
    }

    private static Map<Integer, List<Move>> byTaker(List<Move> step) {
        Map<Integer, List<Move>> moves = new TreeMap<>();
        step.forEach(move -> move.added()
                .forEach(id ->
                        moves.computeIfAbsent(id, unused -> new ArrayList<>()).add(move)));
        return moves;
    }

    /** Repeats an attempt, each time with fresh metadata, until it succeeds or has only thrown for too long. */
    private void repeat(List<Move> step, Attempt attempt) throws IOException, InterruptedException {
        long answeredMs = nowMs();
        while (true) {
            try {
                if (attempt.run(cluster.partitions(step))) {
                    return;
                }
                answeredMs = nowMs();
            } catch (IOException e) {
                if (nowMs() - answeredMs > PATIENCE_MS) {
                    throw new IOException(e.getMessage() + ". Run the same command again to go on", e);
                }
            }
            Thread.sleep(POLL);
        }
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
