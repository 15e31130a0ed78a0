package io.ottla.controller.configdef;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 0 compares its defaults for topics with those that the other brokers have told. */
class SharedDefaultsTest {
    private static final String MS = "log.retention.ms";

    @ParameterizedTest
    @CsvSource({
        "168, 1000 1000, 1000",
        "168, 168 1000, 168",
        "168, 1000, 1000",
        "168, -1 -1, -1",
        "168, 500 1000, 500",
        "168, 168 1000 1000, 1000",
        "-1, 168 168, -1",
        "2000, 1000 1000, 2000"
    })
    void aBrokerKeepsRecordsUntilMostBrokersWouldDeleteThem(String own, String others, String used) {
        String[] features = List.of(others.split(" ", -1)).stream()
                .map(value -> told(MS, value))
                .toArray(String[]::new);

        assertThat(compare(MS, own, features).replaced().getOrDefault("retention.ms", own))
                .isEqualTo(used);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"compact | delete | ''", "compact,delete | delete | delete", "delete | compact | ''"})
    void aPolicyCountsOnlyIfMostBrokersHaveIt(String own, String others, String used) {
        String key = "log.cleanup.policy";

        assertThat(compare(key, own, told(key, others), told(key, others)).replaced())
                .isEqualTo(Map.of("cleanup.policy", used));
    }

    @Test
    void aTopicsOwnValueCounts() {
        SharedDefaults shared = compare(MS, "168", told(MS, "1000"), told(MS, "1000"));

        assertThat(shared.under(Map.of("retention.ms", "5"))).containsEntry("retention.ms", "5");
    }

    @Test
    void otherSpellingsOfAValueAreNoDifference() {
        assertThat(compare("log.retention.hours", "1", told(MS, " 3600000"), told("log.retention.minutes", "60")))
                .isEqualTo(SharedDefaults.SAME);
        assertThat(compare("log.cleanup.policy", "compact, delete", told("log.cleanup.policy", "delete,compact")))
                .isEqualTo(SharedDefaults.SAME);
    }

    @Test
    void onlyABrokerWithoutAMajorityReportsADifference() {
        String key = "log.segment.bytes";

        assertThat(compare(key, "2000000", told(key, "3000000"), told(key, "3000000"))
                        .differences())
                .extracting(SharedDefaults.Difference::text)
                .containsExactly("log.segment.bytes is '2000000' here, and '3000000' on brokers 1, 2");
        assertThat(compare(key, "2000000", told(key, "2000000"), told(key, "3000000"))
                        .differences())
                .isEmpty();
    }

    @Test
    void brokersThatTellNothingDoNotCount() {
        assertThat(compare(MS, "168", "metadata.version", "metadata.version")).isEqualTo(SharedDefaults.SAME);
    }

    @Test
    void unknownKeysAndValuesAreLeftOut() {
        String later = told(MS, "1000") + ";log.new=1;log.cleanup.policy=new";

        assertThat(compare(MS, "168", later).replaced()).isEqualTo(Map.of("retention.ms", "1000"));
    }

    private static String told(String key, String value) {
        return DefaultsFeature.nameFor(BrokerConfigs.of(Map.of(key, value)));
    }

    private static SharedDefaults compare(String key, String own, String... featuresOfOthers) {
        ImageBuilder builder = new ImageBuilder(ClusterImage.empty("cluster"));
        for (int id = 1; id <= featuresOfOthers.length; id++) {
            var feature = new RegisterBrokerRecord.BrokerFeature().name(featuresOfOthers[id - 1]);
            builder.apply(new RegisterBrokerRecord().brokerId(id).features(List.of(feature)));
        }
        return SharedDefaults.of(0, BrokerConfigs.of(Map.of(key, own)), builder.image());
    }
}
