package io.ottla.broker.cli.balance;

import io.ottla.broker.text.Words;
import io.ottla.controller.balance.Layout;
import io.ottla.controller.balance.LeaderSurplus;
import io.ottla.controller.balance.Move;
import io.ottla.controller.balance.Planner;
import io.ottla.controller.balance.TrafficLevels;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Explains what stays uneven after a plan that knows the traffic. Has nothing to say about other plans. */
final class TrafficNotes {
    private final Layout after;
    private final String connection;
    private final TrafficLevels levels;
    private final LeaderSurplus surplus;

    /** @param connection the options by which an advised command reaches the cluster */
    TrafficNotes(Layout after, String connection) {
        this.after = after;
        this.connection = connection;
        this.levels = TrafficLevels.of(after);
        this.surplus = levels.isQuiet() ? LeaderSurplus.storedIn(after) : LeaderSurplus.toKeep(after);
    }

    /** The surplus that the cluster has to store, so that later plans keep these leaders. */
    LeaderSurplus surplus() {
        return surplus;
    }

    /** Explains why a plan without traffic leaves uneven counts alone. */
    static Optional<String> onStoredSurplus(Layout layout, String connection) {
        if (!TrafficLevels.of(layout).isQuiet()
                || LeaderSurplus.storedIn(layout).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("An earlier run chose uneven counts of leaders to even out the traffic, and the plan keeps"
                + " them. For even counts, first run 'ottla configs " + connection
                + " --alter --broker-defaults --delete-config " + LeaderSurplus.KEY + "'.");
    }

    /** The partitions that overload a broker by themselves, the hottest first. */
    static List<Layout.Partition> hotPartitions(Layout layout) {
        TrafficLevels levels = TrafficLevels.of(layout);
        return layout.partitions().stream()
                .filter(each -> !levels.isQuiet() && each.bytesPerSecond() > levels.high())
                .sorted(Comparator.comparingLong(Layout.Partition::bytesPerSecond)
                        .reversed())
                .toList();
    }

    List<String> lines() {
        if (levels.isQuiet()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        if (!surplus.isEmpty()) {
            lines.add("The counts of leaders are uneven on purpose, since the partitions differ in traffic.");
        }
        List<Move> heldBack = Planner.balance(after.withoutTraffic().with(surplus));
        if (Move.replicasToCopy(heldBack) > 0) {
            lines.add("The counts or sizes of replicas stay uneven, since moving "
                    + Words.some(Move.replicasToCopy(heldBack), "more replica") + " would make a broker too busy.");
        }
        onHotPartitions().or(this::onBusiestBroker).ifPresent(lines::add);
        return Collections.unmodifiableList(lines);
    }

    private Optional<String> onHotPartitions() {
        List<Layout.Partition> hot = hotPartitions(after);
        return hot.stream()
                .findFirst()
                .map(hottest -> "Too hot to balance: " + Words.firstOf(hottest.name(), hot.size()) + ". "
                        + hottest.name() + " alone has " + share(hottest.bytesPerSecond())
                        + " of the traffic, and a partition has only one leader. 'ottla hot --topic="
                        + hottest.name().topic() + " " + connection + "' shows its keys and producers.");
    }

    private Optional<String> onBusiestBroker() {
        var busiest = Collections.max(after.bytesPerSecondByLeader().entrySet(), Map.Entry.comparingByValue());
        if (busiest.getValue() <= levels.high()) {
            return Optional.empty();
        }
        return Optional.of("Broker " + busiest.getKey() + " keeps " + share(busiest.getValue())
                + " of the traffic. No move was found that clearly relieves it, and keeps the racks, the free disk space"
                + " and the even replicas. More partitions may help; 'ottla hot " + connection
                + "' shows the busy ones.");
    }

    private String share(long bytesPerSecond) {
        return PlanReport.share(bytesPerSecond, after.bytesPerSecond());
    }
}
