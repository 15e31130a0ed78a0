package io.ottla.broker.control.clock;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.shard.Shard;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the warning about an unconfirmed clock, on a broker that needs 70 s to recover its logs and to register. */
class ClockWatchTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private boolean isRegistered;
    private ClockWatch watch;

    @BeforeEach
    void recoverFor70Seconds() {
        Shard shard = broker.shards.all().getFirst();
        Witnesses witnesses = new BrokerWitnesses(this::view, id -> Optional.empty(), null, broker::nowMs);
        watch = new ClockWatch(
                shard,
                broker::nowMs,
                broker::nowMs,
                witnesses,
                new MetricsRegistry(),
                new ClockWatch.Hold(ClockMemory.NONE, 0));
        shard.send(watch::start);
        advanceSeconds(70);
    }

    @Test
    void aLongStartIsNoReasonForDoubt() {
        assertThat(watch.doubt()).isEmpty();
    }

    @Test
    void theOtherBrokersHaveAMinuteFromTheRegistrationOn() {
        broker.apply(new RegisterBrokerRecord().brokerId(2).fenced(true));
        broker.publishWithoutSettling();
        isRegistered = true;

        advanceSeconds(55);
        assertThat(watch.doubt()).isEmpty();

        advanceSeconds(10);
        assertThat(watch.doubt()).get().asString().startsWith("No other broker has confirmed");
    }

    private ClusterView view() {
        ClusterView view = broker.service.views().current();
        return isRegistered
                ? view
                : ClusterView.empty(
                        view.nodeId(),
                        view.incarnationId(),
                        view.fileConfigs(),
                        view.producers(),
                        ClusterImage.empty("cluster"));
    }

    private void advanceSeconds(int seconds) {
        for (int second = 0; second < seconds; second++) {
            broker.advance(1_000);
        }
    }
}
