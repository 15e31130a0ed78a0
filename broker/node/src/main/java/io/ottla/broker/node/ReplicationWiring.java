package io.ottla.broker.node;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.control.health.BrokerHealth;
import io.ottla.broker.control.link.InSyncCommands;
import io.ottla.broker.control.reach.Answers;
import io.ottla.broker.coordinator.guard.remote.OtherBrokers;
import io.ottla.broker.data.follow.CopiedPartitions;
import io.ottla.broker.data.follow.CopyThrottle;
import io.ottla.broker.data.follow.FollowSettings;
import io.ottla.broker.data.follow.RemoteRecords;
import io.ottla.broker.data.follow.lane.IdleWait;
import io.ottla.broker.data.follow.lane.LaneLimits;
import io.ottla.broker.data.follow.lane.Lanes;
import io.ottla.broker.data.follow.lane.LeaderCalls;
import io.ottla.broker.data.follow.lane.RefusedResponses;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.part.Replication;
import io.ottla.broker.peer.CallsUntilFenced;
import io.ottla.broker.peer.FetchMemory;
import io.ottla.broker.peer.PeerSettings;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.image.BrokerRegistration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The connections to other brokers, the copying from them, and the changes and metrics of in-sync replicas. */
final class ReplicationWiring implements BrokerPart, Replication {
    private static final String FETCHERS = "num.replica.fetchers";

    private final Node node;
    private final NetworkWiring network;
    private final PartitionService service;
    private final LongSupplier brokerEpoch;
    private final List<CallsUntilFenced> calls = new ArrayList<>();
    private final Optional<OtherBrokers> others;
    private final Answers answers = new Answers();
    private volatile Optional<RefusedResponses> refusals = Optional.empty();
    private Optional<CopiedPartitions> copying = Optional.empty();
    private Optional<RemoteRecords> remote = Optional.empty();

    ReplicationWiring(Node node, NetworkWiring network, PartitionService service, LongSupplier brokerEpoch) {
        this.node = node;
        this.network = network;
        this.service = service;
        this.brokerEpoch = brokerEpoch;
        this.others = node.settings().controller().quorum().isOpen() ? Optional.of(otherBrokers()) : Optional.empty();
    }

    private OtherBrokers otherBrokers() {
        return new OtherBrokers(
                node.id(),
                node.settings().network().interBrokerListenerName(),
                () -> service.views().current().image(),
                callsUntilFenced(),
                callsUntilFenced(),
                node.settings().broker().requestTimeoutMs());
    }

    @Override
    public CallsUntilFenced callsUntilFenced() {
        calls.add(new CallsUntilFenced(network.connections(network.toBrokers()), this::isFenced));
        return calls.getLast();
    }

    private boolean isOttla(int brokerId) {
        BrokerRegistration broker = service.views().current().image().nodes().broker(brokerId);
        return broker != null && broker.heals();
    }

    private boolean isFenced(int brokerId) {
        BrokerRegistration broker = service.views().current().image().nodes().broker(brokerId);
        return broker == null || broker.fenced();
    }

    @Override
    public Optional<OtherBrokers> others() {
        return others;
    }

    /** The leaders that answer this broker's fetches. */
    Answers answers() {
        return answers;
    }

    /** Empty like {@link #copied}. */
    Optional<RefusedResponses> refusals() {
        return refusals;
    }

    @Override
    public List<Sign> signs() {
        return refusals.map(RefusedResponses::recent).orElse(List.of()).stream()
                .map(series ->
                        Sign.ofBroker(Sign.Type.RESPONSES_REFUSED, series.count(), Integer.toString(series.brokerId())))
                .toList();
    }

    @Override
    public void skip(RemoteRecords records) {
        remote = Optional.of(records);
    }

    /** Empty before {@link #beforeJoin}, and if no other node can join this one. */
    Optional<CopiedPartitions> copied() {
        return copying;
    }

    @Override
    public void follow(ControllerAccess cluster) {
        cluster.controller().addListener(new BrokerHealth(service.views(), service.partitions(), node.metrics()));
        for (CallsUntilFenced each : calls) {
            cluster.controller().addListener((before, after, delta) -> {
                if (!delta.brokers().isEmpty()) {
                    each.brokersChanged();
                }
            });
        }
    }

    @Override
    public void beforeJoin(ControllerAccess cluster) {
        if (others.isPresent()) {
            node.parts().add("The connections to other brokers", others.get()::close);
            copyFrom(others.get(), cluster);
        }
        service.partitions().changeInSyncThrough(new InSyncCommands(cluster.commands(), node.id(), brokerEpoch));
    }

    /** Starts to copy the partitions that other brokers lead. */
    private void copyFrom(OtherBrokers brokers, ControllerAccess cluster) {
        ConfigValues values = node.settings().configs().values();
        FetchMemory memory = network.fetchMemory();
        PeerSettings peers = network.toBrokers()
                .withResponseBytes(FollowSettings.answerBytesMax(values))
                .reusing(memory.buffers());
        FollowSettings settings = FollowSettings.of(node.id(), values);
        LaneLimits limits = LaneLimits.of(
                values.intValue(FETCHERS),
                service.partitions().shards().size(),
                Math.min(settings.partitionMaxBytes(), settings.responseMaxBytes()));
        IdleWait idle = IdleWait.of(values.longValue("replica.lag.time.max.ms"), settings.timeoutMs(), this::isOttla);
        RefusedResponses refused = new RefusedResponses(
                node.machine()::nowMs, node.metrics().counter(MetricName.of("replica_responses_refused_total")));
        refusals = Optional.of(refused);
        Lanes lanes = new Lanes(
                limits,
                idle,
                new Lanes.Resources(network.server()::loop, memory.fresh()),
                new Lanes.Resources(network.server()::catchUpLoop, memory.catchUp()),
                loop -> new LeaderCalls(
                        answers.noting(loop.connections(peers, node.random())),
                        brokers::addressOf,
                        node.id(),
                        brokerEpoch,
                        settings.timeoutMs(),
                        refused));
        cluster.whenConfigured(node, configs -> lanes.useAtLeast((Integer) configs.get(FETCHERS)));
        CopiedPartitions copied = new CopiedPartitions(lanes, settings, new CopyThrottle(service.views()::current));
        copied.start(service.partitions(), service::storeRecoveryPoint, remote);
        copied.register(node.metrics());
        copying = Optional.of(copied);
        node.parts().add("The copying from other brokers", copied::close);
    }
}
