package io.ottla.broker.cli.balance;

import io.ottla.broker.control.balance.ClusterAdmin;
import io.ottla.broker.control.balance.Cordon;
import io.ottla.broker.control.balance.Snapshot;
import io.ottla.broker.control.balance.Throttle;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.terminal.ProgressBar;
import io.ottla.controller.balance.BalanceException;
import io.ottla.controller.balance.Layout;
import io.ottla.controller.balance.LeaderSurplus;
import io.ottla.controller.balance.Move;
import io.ottla.controller.balance.Planner;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Plans the moves to a goal, and shows or makes them. */
public final class Balancer {
    /** Lets another command that still runs begin its next moves, so that this one waits for all its moves. */
    private static final long YIELD_MS = 3_000;

    private final ClusterAdmin cluster;
    private final ClientClock clock;
    private final Consumer<String> out;
    private final Optional<ProgressBar> bar;

    public Balancer(ClusterAdmin cluster, ClientClock clock, Consumer<String> out) {
        this(cluster, clock, out, Optional.empty());
    }

    /** @param bar takes the place of the lines on the progress */
    public Balancer(ClusterAdmin cluster, ClientClock clock, Consumer<String> out, Optional<ProgressBar> bar) {
        this.bar = bar;
        this.cluster = cluster;
        this.clock = clock;
        this.out = out;
    }

    /** Changes nothing. */
    public Plan show(Goal goal) throws IOException, InterruptedException {
        Snapshot now = Snapshot.of(cluster);
        if (!now.moving().isEmpty()) {
            PlanReport.lines(now, now.moving()).forEach(out);
            out.accept("These moves are under way. With --apply, the command waits for them, and plans the rest.");
            return new Plan(Plan.State.MOVING, now, now.moving(), Traffic.Kind.UNKNOWN);
        }
        Traffic traffic = measure(goal, now);
        now = now.withTraffic(traffic.bytesPerSecond());
        List<Move> moves = plan(goal, now);
        TrafficNotes notes = new TrafficNotes(now.layout().after(moves), cluster.connectionOptions());
        if (!moves.isEmpty()) {
            out.accept("Nothing was changed. Add --apply to make these moves.");
        }
        notes.lines().forEach(out);
        warnOfCrowding(goal, now, moves);
        return new Plan(Plan.State.PLANNED, now, moves, traffic.kind());
    }

    /** Waits for the moves that are under way, and then plans and makes the rest. */
    public Plan apply(Goal goal, Optional<Long> bytesPerSecond) throws IOException, InterruptedException {
        Throttle throttle = new Throttle(cluster, bytesPerSecond);
        Mover mover = new Mover(cluster, throttle, clock, out, bar);
        Snapshot now = awaitMoves(goal, Snapshot.of(cluster), mover, throttle, bytesPerSecond.isEmpty());
        Traffic traffic = measure(goal, now);
        if (traffic.hasTakenTime()) {
            // An operator or the cluster itself may have begun moves during the measurement.
            now = awaitMoves(goal, mover.snapshot(), mover, throttle, bytesPerSecond.isEmpty());
        }
        now = now.withTraffic(traffic.bytesPerSecond());
        List<Move> moves = plan(goal, now);
        TrafficNotes notes = new TrafficNotes(now.layout().after(moves), cluster.connectionOptions());
        if (!notes.surplus().equals(LeaderSurplus.storedIn(now.layout()))) {
            mover.store(notes.surplus());
        }
        if (goal instanceof Goal.Drain) {
            // A broker may have joined the rack during the wait.
            Set<Integer> emptied = drainedBy(goal, now);
            mover.cordon(toCordon(now, emptied));
            mover.make(moves);
            confirmEmpty(emptied);
        } else if (!moves.isEmpty()) {
            mover.make(moves);
            out.accept("Done.");
        }
        notes.lines().forEach(out);
        warnOfCrowding(goal, now, moves);
        return new Plan(Plan.State.DONE, now, moves, traffic.kind());
    }

    /** Returns the cluster once no moves are under way, and their throttle is gone. */
    private Snapshot awaitMoves(Goal goal, Snapshot first, Mover mover, Throttle throttle, boolean keepsRate)
            throws IOException, InterruptedException {
        Snapshot now = first;
        mover.takeOverThrottle(now.topics());
        if (throttle.isSet() && now.moving().isEmpty()) {
            // Another command may be about to begin the moves for this throttle.
            clock.sleep(YIELD_MS);
            now = mover.snapshot();
        }
        Set<Integer> drained = drainedBy(goal, now);
        for (int id : drained) {
            mover.preventFilling(id);
        }
        while (!now.moving().isEmpty()) {
            List<Move> contrary = now.moving().stream()
                    .filter(move -> !Collections.disjoint(move.added(), drained))
                    .toList();
            if (contrary.isEmpty()) {
                out.accept("Going on with the moves that are under way: "
                        + now.moving().size() + "."
                        + (keepsRate ? " They keep their rate; --throttle sets another." : ""));
                mover.resume(now.moving());
            } else {
                out.accept(
                        "Cancelling the moves to " + Words.numbered("broker", drained) + ": " + contrary.size() + ".");
                mover.cancel(contrary);
            }
            clock.sleep(YIELD_MS);
            mover.takeOverThrottle(now.topics());
            now = mover.snapshot();
        }
        mover.removeThrottle();
        return now;
    }

    private Traffic measure(Goal goal, Snapshot now) throws InterruptedException {
        if (!(goal instanceof Goal.Even even) || even.measureMs() == 0) {
            return Traffic.UNKNOWN;
        }
        checkAllRun(now);
        return cluster.running().size() < 2
                ? Traffic.UNKNOWN
                : new TrafficMeter(cluster, clock, out).measure(now, even.measureMs());
    }

    private static Set<Integer> drainedBy(Goal goal, Snapshot now) {
        return goal instanceof Goal.Drain drain ? drain.brokersIn(now.layout()) : Set.of();
    }

    /** Comes last, so that nobody takes "Done" or "Nothing to do" for a cluster that survives the loss of a rack. */
    private void warnOfCrowding(Goal goal, Snapshot now, List<Move> moves) {
        List<Layout.Partition> crowded =
                goal instanceof Goal.Even ? now.layout().after(moves).crowded() : List.of();
        if (!crowded.isEmpty()) {
            out.accept("Still not spread over the racks: "
                    + Words.firstOf(crowded.getFirst().name(), crowded.size())
                    + ". The other racks lack room; free disk space or add a broker there, and run the command again.");
        }
    }

    /** Only a running broker takes settings, and a cluster needs one that is open to create topics. */
    private static List<Integer> toCordon(Snapshot now, Set<Integer> drained) {
        List<Integer> open = now.layout().brokers().stream()
                .filter(broker -> broker.roomBytes() != Layout.Broker.CLOSED)
                .map(Layout.Broker::id)
                .toList();
        return open.stream()
                .filter(drained::contains)
                .limit(Math.max(0, open.size() - 1))
                .toList();
    }

    private List<Move> plan(Goal goal, Snapshot now) {
        List<Move> moves = switch (goal) {
            case Goal.Even even -> even(now);
            case Goal.Drain drain -> {
                Set<Integer> ids = drain.brokersIn(now.layout());
                yield Planner.drain(drain.acceptsFewerRacks() ? now.layout().withoutRacksOf(ids) : now.layout(), ids);
            }
            case Goal.Raise raise ->
                Planner.raise(now.layout(), chosen(raise.topics(), now.topics()), raise.replicas());
        };
        checkLeaders(now, moves);
        if (!(goal instanceof Goal.Drain)) {
            now.cordoned()
                    .forEach(id -> out.accept(
                            "Broker " + id + " is cordoned, and gets no replicas. " + Cordon.toTakeBack(cluster, id)));
        }
        if (goal instanceof Goal.Even) {
            TrafficNotes.onStoredSurplus(now.layout(), cluster.connectionOptions())
                    .ifPresent(out);
        }
        PlanReport.lines(now, moves).forEach(out);
        return moves;
    }

    private static void checkLeaders(Snapshot now, List<Move> moves) {
        for (Move move : moves) {
            if (now.states().get(move.partition()).leaderId() < 0) {
                throw new BalanceException(
                        move.partition() + " has no leader to copy from; first start its brokers " + move.from());
            }
        }
    }

    private List<Move> even(Snapshot now) {
        checkAllRun(now);
        return now.withElections(Planner.balance(now.layout()));
    }

    private void checkAllRun(Snapshot now) {
        List<Integer> missed = now.layout().partitions().stream()
                .flatMap(each -> each.replicas().stream())
                .filter(now.absent()::contains)
                .distinct()
                .sorted()
                .toList();
        if (!missed.isEmpty()) {
            throw new BalanceException("the brokers " + missed + " have replicas and are not running; start them"
                    + adviceOnDrain(now, missed));
        }
    }

    /** Plans the drain of these brokers, and advises it only if it would work. */
    private String adviceOnDrain(Snapshot now, List<Integer> brokerIds) {
        try {
            checkLeaders(now, Planner.drain(now.layout(), Set.copyOf(brokerIds)));
        } catch (BalanceException refused) {
            return ". They cannot be drained yet: " + refused.getMessage();
        }
        return ", or empty them by 'ottla drain "
                + brokerIds.stream().map(String::valueOf).collect(Collectors.joining(",")) + " --apply "
                + cluster.connectionOptions() + "'";
    }

    private static Set<String> chosen(List<String> named, Set<String> all) {
        for (String topic : named) {
            if (!all.contains(topic)) {
                throw new BalanceException("there is no topic '" + topic + "'; 'ottla topics --list' shows the names");
            }
        }
        return named.isEmpty() ? all : Set.copyOf(named);
    }

    /** Tells of no broker before all are known to be empty. */
    private void confirmEmpty(Set<Integer> brokerIds) throws IOException {
        Map<TopicPartition, MetadataResponsePartition> states = cluster.partitions();
        Set<Integer> used = states.values().stream()
                .flatMap(state -> state.replicaNodes().stream())
                .collect(Collectors.toSet());
        for (int id : brokerIds) {
            if (used.contains(id)) {
                throw new BalanceException("broker " + id + " got new partitions meanwhile; run the command again");
            }
            checkHiddenLogs(id, states.keySet());
        }
        for (int id : brokerIds) {
            out.accept("Broker " + id + " has no replicas" + outlook(id));
        }
    }

    private void checkHiddenLogs(int brokerId, Set<TopicPartition> listed) throws IOException {
        // Metadata hides the topics that the user may not describe, but the folders show them.
        if (cluster.running().containsKey(brokerId)
                && !listed.containsAll(cluster.disks(brokerId).sizes().keySet())) {
            throw new BalanceException(
                    "broker " + brokerId
                            + " still has logs of topics that the cluster does not list; run the command as a user who may describe all topics");
        }
    }

    private String outlook(int brokerId) throws IOException {
        if (!cluster.running().containsKey(brokerId)) {
            return ". It is not running, so it cannot be cordoned. New topics may be placed on it until you remove it"
                    + " by 'ottla kafka-cluster unregister --id " + brokerId + " " + cluster.connectionOptions()
                    + "', or start it and drain it again.";
        }
        return cluster.disks(brokerId).roomBytes() == Layout.Broker.CLOSED
                ? ", and is cordoned, so it stays empty. " + Cordon.toTakeBack(cluster, brokerId)
                : ", but is not cordoned. Stop and unregister it before new topics or 'ottla balance' fill it again.";
    }
}
