package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ottla.broker.api.DecidingController;
import io.ottla.broker.api.discovery.DiscoveryHandlers;
import io.ottla.broker.api.discovery.NodeAddresses;
import io.ottla.broker.api.group.GroupHandlers;
import io.ottla.broker.api.group.GroupRequests;
import io.ottla.broker.api.produce.ProduceHooks;
import io.ottla.broker.api.share.ShareHandlers;
import io.ottla.broker.api.sharegroup.ShareGroupHandlers;
import io.ottla.broker.api.sharestate.ShareStateHandlers;
import io.ottla.broker.api.sign.HangNotices;
import io.ottla.broker.api.streams.StreamsHandlers;
import io.ottla.broker.api.transaction.TransactionHandlers;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.control.link.BrokerCommands;
import io.ottla.broker.control.quorum.InboundRequests;
import io.ottla.broker.coordinator.guard.GuardedPartitions;
import io.ottla.broker.coordinator.guard.TransactionParts;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.monitoring.telemetry.TelemetryHandlers;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.net.dispatch.ElementCost;
import io.ottla.broker.net.dispatch.FullRequest;
import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.net.dispatch.WideRequest;
import io.ottla.broker.net.dispatch.quota.ClientQuotas;
import io.ottla.broker.net.dispatch.quota.MutationQuotas;
import io.ottla.broker.net.dispatch.quota.QuotaWindow;
import io.ottla.broker.part.Hooks;
import io.ottla.controller.QuorumInfo;
import io.ottla.controller.quorum.KnownQuorum;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.storage.budget.StateBudget;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.io.WireReader;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that each API can answer a refused request in every version that it offers. */
class RefusedVersionsTest {
    private static final QuorumInfo NO_LEADER =
            new QuorumInfo(OptionalInt.empty(), 0, OptionalLong.empty(), List.of(), List.of());

    private final NodeConfig settings =
            NodeConfigs.builder().listen("localhost", 0).temporaryData().build();
    private final DecidingController controller = new DecidingController(settings.configs());
    private final InboundRequests quorum = new InboundRequests(
            Runnable::run,
            listener -> KnownQuorum.of("cluster", new ReplicaKey(1, new Uuid(1, 1)), listener, NO_LEADER));

    /** The handlers of a broker without coordinators. The test only encodes refusals, so it needs no coordinator. */
    private HandlerTable ofBroker() {
        SimulatedBroker broker = SimulatedBroker.start(1);
        TransactionParts transactions =
                new TransactionParts(new GuardedPartitions(broker.service.partitions(), null), null, null, null, null);
        Handlers handlers = new Handlers(
                settings,
                controller,
                BrokerCommands.to(controller),
                Optional.empty(),
                new MutationQuotas(settings.configs(), StateBudget.unlimited()),
                new Hooks());
        handlers.addDiscovery(new NodeAddresses(1, Set.of()));
        ClientQuotas quotas =
                new ClientQuotas(broker.shards.all(), new QuotaWindow(11, 1_000), StateBudget.unlimited());
        GroupRequests groups = new GroupRequests(null);
        handlers.add(DiscoveryHandlers.ofCluster(
                controller::image,
                new NodeAddresses(1, Set.of()),
                List::of,
                new HangNotices(() -> 0, () -> true),
                List.of()));
        handlers.add(new DataHandlers(
                        broker.service,
                        null,
                        quotas,
                        ProduceHooks.builtIn(broker.service.partitions(), broker.service.views()))
                .create(settings, new Random(1), StateBudget.unlimited()));
        handlers.add(ShareGroupHandlers.of(groups, () -> null, null, controller::image));
        handlers.add(ShareHandlers.of(() -> null, quotas, 1));
        handlers.add(GroupHandlers.of(groups, settings.configs(), controller::image, null));
        handlers.add(StreamsHandlers.of(groups, settings.configs(), controller::image));
        handlers.add(TransactionHandlers.of(transactions, groups, controller::image, null));
        handlers.add(ShareStateHandlers.of(() -> null));
        handlers.add(ControllerHandlers.forVoters(settings, quorum));
        handlers.add(TelemetryHandlers.of(null, new Random(1)));
        return handlers.table(Optional.empty());
    }

    @Test
    void aBrokerCanRefuseEveryVersion() throws Exception {
        assertThat(unanswerable(ofBroker())).isEmpty();
    }

    @Test
    void aControllerCanRefuseEveryVersion() throws Exception {
        assertThat(unanswerable(ControllerHandlers.table(
                        settings,
                        controller,
                        quorum,
                        new MutationQuotas(settings.configs(), StateBudget.unlimited()),
                        1)))
                .isEmpty();
    }

    @Test
    @Tag("full")
    void noRefusedElementCostsMoreThanAssumed() {
        List<String> tooExpensive = new ArrayList<>();
        for (ApiHandler<?, ?> handler : Calls.handlers(ofBroker())) {
            int version = handler.versions().highest();
            for (String array : WideRequest.arrays(handler.key(), version)) {
                // The first refusal also loads classes.
                long firstBytes = excessBytes(handler, version, array);
                long excessBytes = Math.min(firstBytes, excessBytes(handler, version, array));
                if (excessBytes > 0) {
                    tooExpensive.add(handler.key() + array + ": " + excessBytes + " bytes more");
                }
            }
        }
        assertThat(tooExpensive).isEmpty();
    }

    /** What reading and refusing allocate for each element of an array, less what {@link ElementCost} assumes. */
    private static <Q extends ApiMessage> long excessBytes(ApiHandler<Q, ?> handler, int version, String array) {
        int elements = 2_000;
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        ByteBuffer frame = ByteBuffer.wrap(WideRequest.of(handler.key(), version, array, elements));
        WireReader in = new WireReader(frame, Long.MAX_VALUE, ElementCost.ofRefused(handler.key()));
        RequestHeader.read(in, HeaderVersions.request(handler.key(), version));
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThat(handler.failure(Calls.context(version), handler.read(in, version), ErrorCode.POLICY_VIOLATION))
                .isPresent();
        return (threads.getCurrentThreadAllocatedBytes() - before - in.cost()) / elements;
    }

    /** The versions whose refusal cannot be encoded, each with the reason. */
    private static List<String> unanswerable(HandlerTable table) throws Exception {
        List<String> unanswerable = new ArrayList<>();
        for (ApiHandler<?, ?> handler : Calls.handlers(table)) {
            for (int version = handler.versions().lowest();
                    version <= handler.versions().highest();
                    version++) {
                for (ApiMessage request : requests(handler, version)) {
                    try {
                        refuse(handler, version, request);
                    } catch (RuntimeException e) {
                        unanswerable.add(handler.key() + " version " + version + ": " + e);
                    }
                }
            }
        }
        return unanswerable;
    }

    private static List<ApiMessage> requests(ApiHandler<?, ?> handler, int version) throws Exception {
        ApiKey api = handler.key();
        List<ApiMessage> requests =
                new ArrayList<>(List.of(FullRequest.of(api, version), FullRequest.withoutElements(api, version)));
        if (api == ApiKey.ENVELOPE || !WideRequest.arrays(api, version).isEmpty()) {
            // A blank request stands for one whose lists are too long to be read.
            requests.add(handler.read(WireReader.blank(), version));
        }
        return requests;
    }

    private static <Q extends ApiMessage, R extends ApiMessage> void refuse(
            ApiHandler<Q, R> handler, int version, ApiMessage request) {
        Q read = handler.read(new WireReader(Encoder.encode(request, version)), version);
        handler.failure(Calls.context(version), read, ErrorCode.CLUSTER_AUTHORIZATION_FAILED)
                .ifPresent(response -> Encoder.encode(response, version));
    }
}
