package io.ottla.broker.monitoring.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.tier.TierSnapshot;
import io.ottla.broker.tier.read.ReadCounts;
import io.ottla.broker.tier.wiring.TierFigures;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Optional;
import javax.management.JMException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The figures of tiered storage appear under Kafka's names. */
class TierBeansTest {
    @ParameterizedTest
    @CsvSource({
        "CopyRequestsPerSec, Count, 1",
        "CopyBytesPerSec, Count, 2",
        "DeleteRequestsPerSec, Count, 3",
        "CopyErrorsPerSec, Count, 4",
        "FetchBytesPerSec, Count, 5",
        "FetchErrorsPerSec, Count, 6",
        "LogSizeBytes, Value, 20",
        "LogMetadataCount, Value, 40",
        "CopyLagSegments, Value, 60",
        "CopyLagBytes, Value, 80"
    })
    void eachBeanHasItsFigure(String name, String attribute, long expected) throws JMException {
        var led = new TierSnapshot.Led(
                new RemotePartition("t", Uuid.ZERO, 0),
                0,
                0,
                0,
                10,
                20,
                new TierSnapshot.Backlog(30, 40, 0),
                false,
                Optional.empty());
        var tier = new TierSnapshot(Optional.empty(), 1, 2, 3, 4, List.of(led, led));
        var shown = new ShownBeans();
        shown.registry.add(
                new PartBeans(new TierFigures(() -> tier, () -> new ReadCounts(5, 6, 0)).beans(), () -> 0)::all);
        assertThat(shown.read("kafka.server:type=BrokerTopicMetrics,name=Remote" + name, attribute))
                .isEqualTo(expected);
    }
}
