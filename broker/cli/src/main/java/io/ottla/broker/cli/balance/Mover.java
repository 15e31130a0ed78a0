package io.ottla.broker.cli.balance;

import io.ottla.broker.control.balance.ClusterAdmin;
import io.ottla.broker.control.balance.Cordon;
import io.ottla.broker.control.balance.Snapshot;
import io.ottla.broker.control.balance.Throttle;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.text.terminal.ProgressBar;
import io.ottla.controller.balance.BalanceException;
import io.ottla.controller.balance.LeaderSurplus;
import io.ottla.controller.balance.Move;
import io.ottla.controller.balance.MoveQueue;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Makes moves. Each is checked, throttled and begun. Once its copy has ended, it loses its throttle and gets its leader,
 * and the next move begins.
 */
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
    private final Optional<ProgressBar> bar;

    /** Requests that may be repeated. */
    private interface Attempt {
        void run(Map<TopicPartition, MetadataResponsePartition> states) throws IOException;
    }

    Mover(ClusterAdmin cluster, Throttle throttle, ClientClock clock, Consumer<String> out, Optional<ProgressBar> bar) {
        this.cluster = cluster;
        this.throttle = throttle;
        this.clock = clock;
        this.out = out;
        this.bar = bar;
    }

    /** After a refusal, the moves under way are finished, so that they leave no throttle behind. */
    void make(List<Move> moves) throws IOException, InterruptedException {
        MoveQueue queue = new MoveQueue(moves);
        Progress progress = new Progress(moves);
        Optional<BalanceException> refusal = Optional.empty();
        while (!queue.isEmpty()) {
            List<Move> next = queue.next();
            try {
                begin(next, queue.running());
            } catch (BalanceException refused) {
                refusal = Optional.of(refused);
                queue.end(next);
                queue.dropWaiting();
            }
            List<Move> ended = awaitAnyEnd(queue.running(), progress);
            queue.end(ended);
            if (queue.isEmpty() && refusal.isEmpty()) {
                removeThrottle();
            } else {
                ask(() -> release(ended));
            }
            retry(ended, states -> settle(ended, states));
        }
        if (refusal.isPresent()) {
            ask(this::removeIdleThrottle);
            throw refusal.get();
        }
    }

    /** @param running includes {@code next} */
    private void begin(List<Move> next, List<Move> running) throws IOException, InterruptedException {
        if (next.isEmpty()) {
            return;
        }
        retry(next, states -> {
            checkUnchanged(next, states);
            checkRoom(byTaker(next).keySet(), running);
        });
        retry(List.of(), states -> {
            throttle.cover(next);
            cluster.begin(next);
        });
    }

    private boolean release(List<Move> ended) throws IOException {
        if (throttle.isSet()) {
            throttle.release(ended, cluster.moving());
        }
        return true;
    }

    /** Waits for moves that have begun already. They may be another operator's, so any outcome is accepted. */
    void resume(List<Move> moves) throws IOException, InterruptedException {
        retry(moves, states -> throttle.cover(moves));
        Progress progress = new Progress(moves);
        Set<Move> left = new LinkedHashSet<>(moves);
        while (!left.isEmpty()) {
            awaitAnyEnd(List.copyOf(left), progress).forEach(left::remove);
        }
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

    /** The moves go on without the right to do this. */
    void store(LeaderSurplus surplus) throws IOException, InterruptedException {
        try {
            retry(List.of(), states -> cluster.store(surplus));
        } catch (BalanceException refused) {
            out.accept("The cluster cannot note which counts of leaders suit the traffic: " + refused.getMessage()
                    + ". So the console may warn of these counts, and a later run on an idle cluster may change them.");
        }
    }

    /** A drain goes on where this is refused. */
    void cordon(List<Integer> brokerIds) throws IOException, InterruptedException {
        boolean hasCordoned = false;
        for (int id : brokerIds) {
            try {
                out.accept("Cordoned broker " + id
                        + ask(() -> Cordon.set(cluster, id))
                                .map(old -> ", whose cordoned.log.dirs was " + old)
                                .orElse("")
                        + ".");
                hasCordoned = true;
            } catch (BalanceException refused) {
                out.accept("Broker " + id + " cannot be cordoned: " + refused.getMessage());
            }
        }
        if (hasCordoned) {
            clock.sleep(CORDON_MS);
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

    private static void checkUnchanged(List<Move> moves, Map<TopicPartition, MetadataResponsePartition> states) {
        for (Move move : moves) {
            var state = states.get(move.partition());
            if (state != null && !state.replicaNodes().equals(move.from())) {
                throw new BalanceException(
                        "the replicas of " + move.partition() + " have changed since the plan; run the command again");
            }
        }
    }

    /** The copies under way need room for what they still lack. */
    private void checkRoom(Set<Integer> takers, List<Move> running) throws IOException {
        Map<Integer, List<Move>> byTaker = byTaker(running);
        for (int id : takers) {
            List<Move> own = byTaker.get(id);
            ClusterAdmin.Disks disks = cluster.disks(id, own);
            if (own.stream().mapToLong(Move::bytes).sum() - copiedBytes(own, disks) > disks.roomBytes()) {
                throw new BalanceException(
                        "broker " + id + " no longer has room for its copies; run the command again for a new plan");
            }
        }
    }

    /** Returns the moves that have ended: at least one, if any are running. */
    private List<Move> awaitAnyEnd(List<Move> running, Progress progress) throws IOException, InterruptedException {
        List<Move> ended = ask(() -> look(running, progress));
        while (ended.isEmpty() && !running.isEmpty()) {
            clock.sleep(POLL_MS);
            ended = ask(() -> look(running, progress));
        }
        progress.end(ended);
        return ended;
    }

    /** Returns the moves that have ended. */
    private List<Move> look(List<Move> running, Progress progress) throws IOException {
        List<Move> left = cluster.stillMoving(running);
        throttle.restore(left);
        if (!left.isEmpty() && progress.isDue(clock.steadyMs())) {
            long bytes = 0;
            for (var taker : byTaker(running).entrySet()) {
                bytes += copiedBytes(taker.getValue(), cluster.disks(taker.getKey(), taker.getValue()));
            }
            if (bar.isPresent()) {
                progress.draw(bar.get(), running, bytes, clock.steadyMs());
            } else {
                out.accept(progress.report(running, bytes, clock.steadyMs()));
            }
        }
        Set<Move> unfinished = Set.copyOf(left);
        return running.stream().filter(move -> !unfinished.contains(move)).toList();
    }

    private static long copiedBytes(List<Move> moves, ClusterAdmin.Disks taker) {
        return moves.stream()
                .mapToLong(move -> Math.min(move.bytes(), taker.sizes().getOrDefault(move.partition(), 0L)))
                .sum();
    }

    /** Elects the leaders, and fails until the metadata shows the outcome: a broker learns it after the controller. */
    private void settle(List<Move> moves, Map<TopicPartition, MetadataResponsePartition> states) throws IOException {
        for (Move move : moves) {
            var state = states.get(move.partition());
            if (state != null && (!state.replicaNodes().equals(move.to()) || Snapshot.awaitsElection(state))) {
                cluster.electPreferred(moves);
                throw new IOException(move.partition() + " is on " + state.replicaNodes() + " with leader "
                        + state.leaderId() + ", while the plan says " + move.to());
            }
        }
    }

    private static Map<Integer, List<Move>> byTaker(List<Move> moves) {
        Map<Integer, List<Move>> byTaker = new TreeMap<>();
        moves.forEach(move -> move.added()
                .forEach(id ->
                        byTaker.computeIfAbsent(id, unused -> new ArrayList<>()).add(move)));
        return byTaker;
    }

    private void retry(List<Move> moves, Attempt attempt) throws IOException, InterruptedException {
        ask(() -> {
            attempt.run(cluster.partitions(moves));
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
