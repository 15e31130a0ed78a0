package io.ottla.bench.wide;

import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.BrokerHeartbeatRequest;
import io.ottla.wire.message.BrokerHeartbeatResponse;
import io.ottla.wire.message.BrokerRegistrationRequest;
import io.ottla.wire.message.BrokerRegistrationResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Stands in for a broker: it holds a port, registers, and sends a heartbeat 500 ms after the response to the last. */
final class StandIn implements AutoCloseable {
    private static final int REGISTRATION_VERSION = 4;
    private static final int HEARTBEAT_VERSION = 1;
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long UNREGISTERED = -1;

    private final int id;
    private final String clusterId;
    private final LogWatch log;
    private final ServerSocket port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> accepted = new CopyOnWriteArrayList<>();
    private final AtomicLong longestWaitNs = new AtomicLong();
    private volatile long epoch = UNREGISTERED;
    private volatile List<RawTaggedField> report = List.of();

    StandIn(int id, String clusterId, LogWatch log) throws IOException {
        this.id = id;
        this.clusterId = clusterId;
        this.log = log;
    }

    void start() {
        Thread.ofVirtual().start(this::accept);
        Thread.ofPlatform().daemon().start(this::run);
    }

    int id() {
        return id;
    }

    int zone() {
        return id % 3;
    }

    /** The longest wait for the response to a heartbeat since the last call. */
    long takeLongestWaitMs() {
        return TimeUnit.NANOSECONDS.toMillis(longestWaitNs.getAndSet(0));
    }

    /** Lets all further heartbeats say that these brokers are out of reach. */
    void miss(List<StandIn> others) {
        ByteBuffer unreached = ByteBuffer.allocate(others.size() * (Integer.BYTES + Long.BYTES));
        others.forEach(other -> unreached.putInt(other.id).putLong(other.epoch));
        report = List.of(new RawTaggedField(PrivateTags.UNREACHED, unreached.array()));
    }

    private void accept() {
        try {
            while (true) {
                accepted.add(port.accept());
            }
        } catch (IOException closed) {
            // The stand-in has ended.
        }
    }

    private void run() {
        LockSupport.parkNanos(INTERVAL_NS * (id % 33) / 33);
        try (ControllerCalls calls = new ControllerCalls()) {
            long sinceNs = System.nanoTime();
            while (!port.isClosed()) {
                boolean isAnswered = ask(calls);
                if (isAnswered) {
                    longestWaitNs.accumulateAndGet(System.nanoTime() - sinceNs, Math::max);
                }
                LockSupport.parkNanos(isAnswered ? INTERVAL_NS : INTERVAL_NS / 5);
                sinceNs = isAnswered ? System.nanoTime() : sinceNs;
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private boolean ask(ControllerCalls calls) {
        try {
            return epoch == UNREGISTERED ? register(calls) : beat(calls);
        } catch (IOException e) {
            return false;
        }
    }

    private boolean beat(ControllerCalls calls) throws IOException {
        BrokerHeartbeatRequest request = new BrokerHeartbeatRequest()
                .brokerId(id)
                .brokerEpoch(epoch)
                .currentMetadataOffset(log.lastOffset())
                .unknownTaggedFields(report);
        var body = calls.ask(log.activePort(), ApiKey.BROKER_HEARTBEAT, HEARTBEAT_VERSION, request);
        return BrokerHeartbeatResponse.read(body, HEARTBEAT_VERSION).errorCode() == ErrorCode.NONE.code();
    }

    private boolean register(ControllerCalls calls) throws IOException {
        List<BrokerRegistrationRequest.Feature> features = new ArrayList<>();
        FeaturePolicy.CURRENT
                .ofBroker()
                .forEach((name, range) -> features.add(feature(name, range.min(), range.max())));
        features.add(feature(BrokerRegistration.SHORT_SESSION_FEATURE, (short) 0, (short) 1));
        BrokerRegistrationRequest request = new BrokerRegistrationRequest()
                .brokerId(id)
                .clusterId(clusterId)
                .incarnationId(new Uuid(1, id))
                .listeners(List.of(new BrokerRegistrationRequest.Listener()
                        .name("PLAINTEXT")
                        .host(port.getInetAddress().getHostAddress())
                        .port(port.getLocalPort())))
                .features(features)
                .rack("zone-" + zone())
                .logDirs(List.of(new Uuid(2, id)))
                .previousBrokerEpoch(-1);
        BrokerRegistrationResponse response = BrokerRegistrationResponse.read(
                calls.ask(log.activePort(), ApiKey.BROKER_REGISTRATION, REGISTRATION_VERSION, request),
                REGISTRATION_VERSION);
        epoch = response.errorCode() == ErrorCode.NONE.code() ? response.brokerEpoch() : UNREGISTERED;
        return epoch != UNREGISTERED;
    }

    private static BrokerRegistrationRequest.Feature feature(String name, short min, short max) {
        return new BrokerRegistrationRequest.Feature()
                .name(name)
                .minSupportedVersion(min)
                .maxSupportedVersion(max);
    }

    /** Ends as a killed process does. */
    @Override
    public void close() throws IOException {
        port.close();
        for (Socket socket : accepted) {
            socket.close();
        }
    }
}
