package io.ottla.broker.data.zone;

import io.ottla.broker.data.zone.CrossingReads.Cause;
import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.OwnCall;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.RackRanges;
import java.net.InetAddress;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Finds the racks of a broker's clients, and counts the bytes that cross zones. Thread-safe. */
public final class Zones {
    private final Optional<String> ownRack;
    private final boolean hasSelector;
    private final Map<Traffic, Counter> crossing = new EnumMap<>(Traffic.class);
    private final Map<Traffic, Counter> unknown = new EnumMap<>(Traffic.class);
    private volatile Setting setting = Setting.of("");

    /** The kinds of traffic. In lower case, their names are the values of a label of the metrics. */
    public enum Traffic {
        PRODUCE,
        REPLICATION,
        CONSUME
    }

    /** The ranges in force, and the reads since they were set. Earlier reads would lead to outdated advice. */
    private record Setting(String text, RackRanges ranges, CrossingReads reads) {
        static Setting of(String text) {
            return new Setting(text, RackRanges.parse(text), new CrossingReads());
        }
    }

    /** The last look-up of a connection's address. */
    private static final class KnownRack {
        private String rangesText = "";
        private Optional<String> rack = Optional.empty();
    }

    /** @param hasSelector true if {@code replica.selector.class} turns on reads from followers */
    public Zones(Optional<String> ownRack, boolean hasSelector, Metrics metrics) {
        this.ownRack = ownRack;
        this.hasSelector = hasSelector;
        for (Traffic traffic : Traffic.values()) {
            Map<String, String> label = Map.of("traffic", traffic.name().toLowerCase(Locale.ROOT));
            crossing.put(traffic, metrics.counter(new MetricName("cross_zone_bytes_total", label)));
            unknown.put(traffic, metrics.counter(new MetricName("unknown_zone_bytes_total", label)));
        }
    }

    /** Follows {@value RackRanges#KEY}. Called by one thread at a time. */
    public void configure(BrokerConfigs configs) {
        String text = ownRack.isPresent() ? configs.given().getOrDefault(RackRanges.KEY, "") : "";
        if (!text.equals(setting.text())) {
            setting = Setting.of(text);
        }
    }

    /** True if {@code replica.selector.class} is set. */
    public boolean hasSelector() {
        return hasSelector;
    }

    /** True if consumers are sent to replicas in their own racks. */
    public boolean redirectsConsumers() {
        return hasSelector || !setting.ranges().isEmpty();
    }

    /** The rack that the ranges give to a client. Only the thread that handles the connection's request may ask. */
    public Optional<String> rackOf(ConnectionInfo connection) {
        Setting current = setting;
        if (current.ranges().isEmpty()) {
            return Optional.empty();
        }
        KnownRack known = connection.attachments().get(KnownRack.class, KnownRack::new);
        if (!known.rangesText.equals(current.text())) {
            known.rangesText = current.text();
            known.rack =
                    current.ranges().rackOf(connection.remote().getAddress().getAddress());
        }
        return known.rack;
    }

    /** Counts bytes that pass between this broker and a peer in {@code rack}, which is empty if it is unknown. */
    public void count(Traffic traffic, Optional<String> rack, long bytes) {
        if (rack.isEmpty() || ownRack.isEmpty()) {
            unknown.get(traffic).add(bytes);
        } else if (!rack.equals(ownRack)) {
            crossing.get(traffic).add(bytes);
        }
    }

    /** Counts a Produce request, on the thread that handles it. */
    public void countProduced(RequestContext context) {
        if (!OwnCall.made(context)) {
            count(Traffic.PRODUCE, rackOf(context.connection()), context.requestBytes());
        }
    }

    /**
     * Notes records for an application's consumer in {@code rack}, for the advice of {@code ottla status}.
     *
     * @param suitsFollowers false if the client might not return from a follower that fails
     */
    public void noteRead(RequestContext context, Optional<String> rack, boolean suitsFollowers, long bytes) {
        if (bytes == 0 || ownRack.isEmpty() || rack.equals(ownRack)) {
            return;
        }
        Setting current = setting;
        Cause cause;
        if (rack.isEmpty() || !redirectsConsumers()) {
            cause = current.ranges().isEmpty() ? Cause.NO_RANGES : Cause.OUTSIDE_RANGES;
        } else {
            cause = suitsFollowers ? Cause.NOT_REDIRECTED : Cause.OLD_CLIENT;
        }
        InetAddress address = context.connection().remote().getAddress();
        current.reads().add(cause, bytes, address, rack.orElse(""), context.receivedAtMs());
    }

    public List<CrossingReads.Sum> crossingReads(long nowMs) {
        return setting.reads().sums(nowMs);
    }
}
