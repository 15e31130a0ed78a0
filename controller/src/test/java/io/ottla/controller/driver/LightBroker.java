package io.ottla.controller.driver;

import io.ottla.controller.decide.BrokerHeartbeat;
import io.ottla.controller.decide.Doubt;
import io.ottla.controller.decide.DoubtBroker;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.decide.Reach;
import io.ottla.controller.decide.RegisterBroker;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.FeatureRange;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A broker of a {@link WideCluster} that has no logs. It registers, and sends a heartbeat 500 ms after the response to
 * the last one.
 */
final class LightBroker {
    private static final long INTERVAL_MS = 500;

    enum State {
        RUNS,
        SHUTS_DOWN,
        STOPPED,
        /** The process has ended, and the controllers see its closed port. */
        ENDED,
        CUT_OFF
    }

    final int id;
    State state = State.RUNS;
    Reach reach = Reach.UNTOLD;
    OptionalLong epoch = OptionalLong.empty();

    private final WideCluster cluster;
    private OptionalLong cleanEpoch = OptionalLong.empty();
    private int starts;
    private long nextMs;

    LightBroker(int id, WideCluster cluster) {
        this.id = id;
        this.cluster = cluster;
        this.nextMs = cluster.nowMs() + id * 37L % INTERVAL_MS;
    }

    int zone() {
        return id % 3;
    }

    boolean isLost() {
        return state == State.ENDED || state == State.CUT_OFF;
    }

    void end() {
        state = State.ENDED;
        nextMs = 0;
    }

    /** Starts a new process, unless the broker was only cut off. */
    void comeBack() {
        if (state != State.CUT_OFF) {
            cleanEpoch = state == State.STOPPED ? epoch : OptionalLong.empty();
            epoch = OptionalLong.empty();
            starts++;
        }
        state = State.RUNS;
        nextMs = 0;
    }

    /** Gives up the request to the former controller. */
    void controllerChanged() {
        nextMs = 0;
    }

    void run() {
        if (cluster.nowMs() < nextMs || state == State.STOPPED || state == State.CUT_OFF) {
            return;
        }
        nextMs = Long.MAX_VALUE;
        if (state == State.ENDED) {
            cluster.submit(new DoubtBroker(id, epoch.orElseThrow(), Doubt.PORT_CLOSED), reply -> {}, () -> nextMs = 0);
        } else if (epoch.isEmpty()) {
            cluster.submit(registration(), this::registered, this::pause);
        } else {
            long offset = cluster.image().applied().offset();
            boolean wantShutDown = state == State.SHUTS_DOWN;
            cluster.submit(
                    new BrokerHeartbeat(
                            id, epoch.getAsLong(), offset, false, wantShutDown, List.of(), Optional.empty(), reach),
                    this::answered,
                    this::pause);
        }
    }

    private void registered(long newEpoch) {
        epoch = OptionalLong.of(newEpoch);
        pause();
    }

    private void answered(BrokerHeartbeat.Reply reply) {
        state = reply.shouldShutDown() ? State.STOPPED : state;
        if (state != State.ENDED) {
            pause();
        }
    }

    private void pause() {
        nextMs = cluster.nowMs() + INTERVAL_MS;
    }

    private RegisterBroker registration() {
        SortedMap<String, FeatureRange> features = new TreeMap<>(FeaturePolicy.CURRENT.supported());
        features.put(BrokerRegistration.SHORT_SESSION_FEATURE, new FeatureRange((short) 0, (short) 1));
        features.put(BrokerRegistration.ABSENT_LOGS_FEATURE, new FeatureRange((short) 0, (short) 1));
        return new RegisterBroker(
                id,
                SlowController.CLUSTER_ID,
                new Uuid(id, starts),
                List.of(new ListenerEndpoint("PLAINTEXT", "broker-" + id, 9092, (short) 0)),
                features,
                Optional.of("zone-" + zone()),
                List.of(new Uuid(7, id)),
                cleanEpoch);
    }
}
