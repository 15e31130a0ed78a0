package io.ottla.broker.cli.balance;

import io.ottla.broker.control.balance.ClusterAdmin;
import io.ottla.broker.control.balance.Cordon;
import io.ottla.broker.control.balance.Snapshot;
import io.ottla.broker.control.balance.Throttle;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.controller.balance.BalanceException;
import io.ottla.controller.balance.Layout;
import io.ottla.controller.balance.Move;
import io.ottla.controller.balance.Planner;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Plans the moves to a goal, and shows or makes them. */
public final class Balancer {
    /** Lets another command that still runs begin its next step, so that this one waits for all its steps. */
    private static final long YIELD_MS = 3_000;

    private final ClusterAdmin cluster;
    private final ClientClock clock;
    private final Consumer<String> out;

    public Balancer(ClusterAdmin cluster, ClientClock clock, Consumer<String> out) {
        this.cluster = cluster;
        this.clock = clock;
        this.out = out;
    }

    /** Changes nothing. */
    public Plan show(Goal goal) throws IOException {
        Snapshot now = Snapshot.of(cluster);
        if (!now.moving().isEmpty()) {
            PlanReport.lines(now, now.moving()).forEach(out);
            out.accept("These moves are under way. With --apply, the command waits for them, and plans the rest.");
            return new Plan(Plan.State.MOVING, now, now.moving());
        }
        List<Move> moves = plan(goal, now);
        if (!moves.isEmpty()) {
            out.accept("Nothing was changed. Add --apply to make these moves.");
        }
        return new Plan(Plan.State.PLANNED, now, moves);
    }

    /** Waits for the moves that are under way, and then plans and makes the rest. */
    public Plan apply(Goal goal, Optional<Long> bytesPerSecond) throws IOException, InterruptedException {
        Snapshot now = Snapshot.of(cluster);
        Throttle throttle = new Throttle(cluster, bytesPerSecond);
        Mover mover = new Mover(cluster, throttle, clock, out);
        mover.takeOverThrottle(now.topics());
        if (throttle.isSet() && now.moving().isEmpty()) {
            // Another command may be about to begin the moves for this throttle.
            clock.sleep(YIELD_MS);
            now = mover.snapshot();
        }
        if (goal instanceof Goal.Drain drain) {
            mover.preventFilling(drain.brokerId());
        }
        while (!now.moving().isEmpty()) {
            List<Move> contrary = now.moving().stream()
                    .filter(move ->
                            goal instanceof Goal.Drain drain && move.added().contains(drain.brokerId()))
                    .toList();
            if (contrary.isEmpty()) {
                out.accept("Going on with the moves that are under way: "
                        + now.moving().size() + "."
                        + (bytesPerSecond.isEmpty() ? " They keep their rate; --throttle sets another." : ""));
                mover.resume(now.moving());
            } else {
                out.accept("Cancelling the moves to this broker: " + contrary.size() + ".");
                mover.cancel(contrary);
            }
            clock.sleep(YIELD_MS);
            mover.takeOverThrottle(now.topics());
            now = mover.snapshot();
        }
        mover.removeThrottle();
        List<Move> moves = plan(goal, now);
        if (goal instanceof Goal.Drain drain) {
            if (needsCordon(now, drain.brokerId())) {
                mover.cordon(drain.brokerId());
            }
            mover.make(moves);
            confirmEmpty(drain.brokerId());
        } else if (!moves.isEmpty()) {
            mover.make(moves);
            out.accept("Done.");
        }
        return new Plan(Plan.State.DONE, now, moves);
    }

    /** Only a running broker takes settings, and a cluster needs one that is open to create topics. */
    private static boolean needsCordon(Snapshot now, int brokerId) {
        List<Integer> open = now.layout().brokers().stream()
                .filter(broker -> broker.roomBytes() != Layout.Broker.CLOSED)
                .map(Layout.Broker::id)
                .toList();
        return open.contains(brokerId) && open.size() > 1;
    }

    private List<Move> plan(Goal goal, Snapshot now) {
        List<Move> moves = switch (goal) {
            case Goal.Even even -> even(now);
            case Goal.Drain drain -> Planner.drain(now.layout(), drain.brokerId());
            case Goal.Raise raise ->
                Planner.raise(now.layout(), chosen(raise.topics(), now.topics()), raise.replicas());
        };
        checkLeaders(now, moves);
        if (!(goal instanceof Goal.Drain)) {
            now.cordoned()
                    .forEach(id -> out.accept(
                            "Broker " + id + " is cordoned, and gets no replicas. " + Cordon.toTakeBack(cluster, id)));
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
        List<Integer> missed = now.absent().stream()
                .filter(id -> now.layout().partitions().stream()
                        .anyMatch(each -> each.replicas().contains(id)))
                .toList();
        if (!missed.isEmpty()) {
            throw new BalanceException("the brokers " + missed + " have replicas and are not running; start them"
                    + adviceOnDrains(now, missed));
        }
        return now.withElections(Planner.balance(now.layout()));
    }

    /** Plans the drains of these brokers, one after the other, and advises them only if all would work. */
    private String adviceOnDrains(Snapshot now, List<Integer> brokerIds) {
        Layout layout = now.layout();
        try {
            for (int id : brokerIds) {
                List<Move> moves = Planner.drain(layout, id);
                checkLeaders(now, moves);
                layout = layout.after(moves);
            }
        } catch (BalanceException refused) {
            return ". They cannot be drained yet: " + refused.getMessage();
        }
        return brokerIds.stream()
                .map(id -> "'ottla drain " + id + " --apply " + cluster.bootstrapOption() + "'")
                .collect(Collectors.joining(" and ", ", or empty them by ", ""));
    }

    private static Set<String> chosen(List<String> named, Set<String> all) {
        for (String topic : named) {
            if (!all.contains(topic)) {
                throw new BalanceException("there is no topic '" + topic + "'; 'ottla topics --list' shows the names");
            }
        }
        return named.isEmpty() ? all : Set.copyOf(named);
    }

    private void confirmEmpty(int brokerId) throws IOException {
        Map<TopicPartition, MetadataResponsePartition> states = cluster.partitions();
        if (states.values().stream().anyMatch(state -> state.replicaNodes().contains(brokerId))) {
            throw new BalanceException("broker " + brokerId + " got new partitions meanwhile; run the command again");
        }
        // Metadata hides the topics that the user may not describe, but the folders show them.
        if (cluster.running().containsKey(brokerId)
                && !states.keySet().containsAll(cluster.disks(brokerId).sizes().keySet())) {
            throw new BalanceException(
                    "broker " + brokerId
                            + " still has logs of topics that the cluster does not list; run the command as a user who may describe all topics");
        }
        out.accept("Broker " + brokerId + " has no replicas" + outlook(brokerId));
    }

    private String outlook(int brokerId) throws IOException {
        if (!cluster.running().containsKey(brokerId)) {
            return ". It is not running, so it cannot be cordoned. New topics may be placed on it until you remove it"
                    + " by 'ottla kafka-cluster unregister --id " + brokerId + " " + cluster.bootstrapOption()
                    + "', or start it and drain it again.";
        }
        return cluster.disks(brokerId).roomBytes() == Layout.Broker.CLOSED
                ? ", and is cordoned, so it stays empty. " + Cordon.toTakeBack(cluster, brokerId)
                : ", but is not cordoned. Stop and unregister it before new topics or 'ottla balance' fill it again.";
    }
}
