package io.ottla.bench.groups;

import io.ottla.bench.load.BrokerClient;
import io.ottla.compat.process.Target;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.FindCoordinatorRequest;
import io.ottla.wire.message.FindCoordinatorResponse;
import io.ottla.wire.message.HeartbeatRequest;
import io.ottla.wire.message.HeartbeatResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** Offset commits at a fixed rate. */
public final class CommitLoad {
    private static final Topic COMMITTED = new Topic("committed", 10);
    private static final double COMMITS_PER_SECOND = 10_000;
    private static final int CONNECTIONS = 20;
    private static final int FIND_VERSION = 3;
    private static final int HEARTBEAT_VERSION = 0;
    private static final long PAUSE_NS = 20_000_000;

    private CommitLoad() {}

    /** Measures a running broker once. */
    public static SteadyRate.Cost measure(Target target, Duration warmUp, Duration measured)
            throws IOException, InterruptedException {
        InetSocketAddress address = new InetSocketAddress(
                target.settings().host(), target.settings().port());
        prepare(address);
        return new SteadyRate(address, target.pid(), COMMITS_PER_SECOND, warmUp.toMillis(), measured.toMillis())
                .measure(Commits.over(CONNECTIONS, COMMITTED));
    }

    /** Creates the topic if it is missing, and waits for the group coordinator. */
    private static void prepare(InetSocketAddress address) throws IOException {
        try (BrokerClient client = new BrokerClient(address)) {
            client.topic(COMMITTED.name(), COMMITTED.partitions(), Map.of());
        }
        try (GroupConnection connection = new GroupConnection(address)) {
            while (!isServed(connection)) {
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
    }

    /**
     * True if the group coordinator serves. The first FindCoordinator request makes the broker create the topic
     * {@code __consumer_offsets}, which the coordinator needs.
     */
    private static boolean isServed(GroupConnection connection) {
        FindCoordinatorResponse found = FindCoordinatorResponse.read(
                connection.ask(ApiKey.FIND_COORDINATOR, FIND_VERSION, new FindCoordinatorRequest().key("any")),
                FIND_VERSION);
        HeartbeatRequest heartbeat =
                new HeartbeatRequest().groupId("any").generationId(0).memberId("any");
        HeartbeatResponse answer = HeartbeatResponse.read(
                connection.ask(ApiKey.HEARTBEAT, HEARTBEAT_VERSION, heartbeat), HEARTBEAT_VERSION);
        return found.errorCode() == ErrorCode.NONE.code() && answer.errorCode() == ErrorCode.UNKNOWN_MEMBER_ID.code();
    }
}
