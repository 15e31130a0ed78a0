package io.ottla.broker.cli.balance;

import io.ottla.broker.control.balance.ClusterAdmin;
import io.ottla.broker.control.balance.Cordon;
import io.ottla.broker.control.balance.Snapshot;
import io.ottla.broker.control.balance.Throttle;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Patience;
import io.ottla.controller.balance.BalanceException;
import io.ottla.controller.balance.Move;
import io.ottla.controller.balance.Steps;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Makes moves, step by step: check, throttle, begin, wait for the copies, remove the throttle, elect the leaders. */
final class Mover {
    private static final long POLL_MS = 250;
    /** Long enough for the election of a controller, or the restart of a broker. */
    private static final long PATIENCE_MS = 60_000;

    /** The controller learns of a cordon by the broker's next heartbeat, which by default comes within 2 s. */
    private static final long CORDON_MS = 3_000;

    private final ClusterAdmin cluster;
    private final Throttle throttle;
    private final ClientClock clock;
    private final Consumer<String> out;

    /** Requests that may be repeated. */
    private interface Attempt {
        void run(Map<TopicPartition, MetadataResponsePartition> states) throws IOException;
    }

    Mover(ClusterAdmin cluster, Throttle throttle, ClientClock clock, Consumer<String> out) {
        this.cluster = cluster;
        this.throttle = throttle;
        this.clock = clock;
        this.out = out;
    }

    void make(List<Move> moves) throws IOException, InterruptedException {
        List<List<Move>> steps = Steps.of(moves);
        Progress progress = new Progress(steps);
        for (List<Move> step : steps) {
            retry(step, states -> {
                checkUnchanged(step, states);
                checkRoom(step);
            });
            retry(step, states -> begin(step));
            awaitCopies(step, progress);
            removeThrottle();
            retry(step, states -> settle(step, states));
            progress.endStep();
        }
    }

    private void begin(List<Move> step) throws IOException {
        try {
            throttle.cover(step);
            cluster.begin(step);
        } catch (BalanceException refused) {
            removeIdleThrottle();
            throw refused;
        }
    }

    /** Waits for moves that have begun already. They may be another operator's, so any outcome is accepted. */
    void resume(List<Move> moves) throws IOException, InterruptedException {
        retry(moves, states -> throttle.cover(moves));
        awaitCopies(moves, new Progress(List.of(moves)));
        retry(moves, states -> cluster.electPreferred(moves));
    }

    void cancel(List<Move> moves) throws IOException, InterruptedException {
        retry(moves, states -> cluster.cancel(moves));
    }

    /** A drain goes on without the right to do this. */
    void preventFilling(int brokerId) throws IOException, InterruptedException {
        try {
            retry(List.of(), states -> cluster.preventFilling(brokerId));
        } catch (BalanceException refused) {
            out.accept(
                    "If broker " + brokerId + " is new, the cluster may still fill it: " + refused.getMessage() + ".");
        }
    }

    /** A drain goes on where this is refused. */
    void cordon(int brokerId) throws IOException, InterruptedException {
        try {
            out.accept("Cordoned broker " + brokerId
                    + ask(() -> Cordon.set(cluster, brokerId))
                            .map(old -> ", whose cordoned.log.dirs was " + old)
                            .orElse("")
                    + ".");
            clock.sleep(CORDON_MS);
        } catch (BalanceException refused) {
            out.accept("Broker " + brokerId + " cannot be cordoned: " + refused.getMessage());
        }
    }

    Snapshot snapshot() throws IOException, InterruptedException {
        return ask(() -> Snapshot.of(cluster));
    }

    void takeOverThrottle(Set<String> topics) throws IOException, InterruptedException {
        retry(List.of(), states -> throttle.takeOver(topics));
    }

    /** First waits for the moves that others have begun meanwhile, since they may rely on the same settings. */
    void removeThrottle() throws IOException, InterruptedException {
        for (int polls = 0; !ask(this::removeIdleThrottle); polls++) {
            if (polls == 0) {
                out.accept("Waiting for moves that this command has not begun.");
            }
            clock.sleep(POLL_MS);
        }
    }

    private boolean removeIdleThrottle() throws IOException {
        boolean isIdle = cluster.moving().isEmpty();
        if (isIdle) {
            throttle.remove();
        }
        return isIdle;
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

    private void awaitCopies(List<Move> step, Progress progress) throws IOException, InterruptedException {
        while (ask(() -> isCopying(step, progress))) {
            clock.sleep(POLL_MS);
        }
    }

    private boolean isCopying(List<Move> step, Progress progress) throws IOException {
        List<Move> left = cluster.stillMoving(step);
        throttle.restore(left);
        boolean isCopying = !left.isEmpty();
        if (isCopying && progress.isDue(clock.steadyMs())) {
            out.accept(progress.report(copiedBytes(step), clock.steadyMs()));
        }
        return isCopying;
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
    private void settle(List<Move> step, Map<TopicPartition, MetadataResponsePartition> states) throws IOException {
        for (Move move : step) {
            var state = states.get(move.partition());
            if (state != null && (!state.replicaNodes().equals(move.to()) || Snapshot.awaitsElection(state))) {
                cluster.electPreferred(step);
                throw new IOException(move.partition() + " is on " + state.replicaNodes() + " with leader "
                        + state.leaderId() + ", while the plan says " + move.to());
            }
        }
    }

    private static Map<Integer, List<Move>> byTaker(List<Move> step) {
        Map<Integer, List<Move>> moves = new TreeMap<>();
        step.forEach(move -> move.added()
                .forEach(id ->
                        moves.computeIfAbsent(id, unused -> new ArrayList<>()).add(move)));
        return moves;
    }

    private void retry(List<Move> step, Attempt attempt) throws IOException, InterruptedException {
        ask(() -> {
            attempt.run(cluster.partitions(step));
            return true;
        });
    }

    /** Repeats a question until it has an answer, or has failed for too long. */
    private <R> R ask(Patience.Step<R> question) throws IOException, InterruptedException {
        try {
            return new Patience(clock, PATIENCE_MS).ask(() -> {
                cluster.findBrokers();
                return question.run();
            });
        } catch (IOException e) {
            throw new IOException(e.getMessage() + ". Run the same command again to go on", e);
        }
    }
}
