package io.ottla.broker.monitoring.jmx;

import io.ottla.controller.QuorumInfo;
import io.ottla.controller.raft.Role;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The bean about a node's place in the quorum, and its metadata log. Each node has it, whatever its roles. */
final class RaftBean implements Ticking {
    private static final Shape<RaftBean> SHAPE = new Shape<RaftBean>()
            .with("current-state", node -> stateOf(node.own()))
            .with("current-leader", node -> node.quorum.get().leaderId().orElse(-1))
            .with("current-vote", node -> node.own().votedFor().orElse(-1))
            .with("current-epoch", node -> node.quorum.get().leaderEpoch())
            .with("high-watermark", node -> node.quorum.get().highWatermark().orElse(-1))
            .with("log-end-offset", node -> node.own().logEndOffset())
            .with("number-of-voters", node -> node.quorum.get().voters().size())
            .with("append-records-rate", node -> node.appended.perSecond())
            .with("fetch-records-rate", node -> node.fetched.perSecond())
            .with("commit-latency-avg", RaftBean::commitMs);

    private final Supplier<QuorumInfo> quorum;
    private final Window appended;
    private final Window fetched;
    private final Window timedWrites;
    private final Window commitNs;

    RaftBean(Supplier<QuorumInfo> quorum, LongSupplier clockNs) {
        this.quorum = quorum;
        this.appended = new Window(() -> own().activity().appendedRecords(), clockNs);
        this.fetched = new Window(() -> own().activity().fetchedRecords(), clockNs);
        this.timedWrites = new Window(() -> own().activity().timedWrites(), clockNs);
        this.commitNs = new Window(() -> own().activity().commitNsPerRecord(), clockNs);
    }

    Bean<?> bean() {
        return SHAPE.bean("kafka.server:type=raft-metrics", this);
    }

    private QuorumInfo.Own own() {
        return quorum.get().own();
    }

    private static String stateOf(QuorumInfo.Own own) {
        return own.role() == Role.Kind.FOLLOWER && !own.isVoter()
                ? "observer"
                : own.role().name().toLowerCase(Locale.ROOT);
    }

    /** As in Kafka, this is no number while nothing is committed. */
    private double commitMs() {
        long writes = timedWrites.growth();
        return writes == 0 ? Double.NaN : (double) commitNs.growth() / writes / TimeUnit.MILLISECONDS.toNanos(1);
    }

    @Override
    public void tick() {
        List.of(appended, fetched, timedWrites, commitNs).forEach(Window::tick);
    }
}
