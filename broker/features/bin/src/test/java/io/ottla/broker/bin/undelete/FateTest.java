package io.ottla.broker.bin.undelete;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.bin.field.Contents;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A preview promises the bin only for the records that it takes. */
class FateTest {
    /** @param states for the brokers from 1 on: {@code b} with a bin, {@code w} without one, {@code u} unreached */
    private static Bins bins(String states) {
        var bins = new Bins((_, _) -> null, new TreeMap<>(), new TreeSet<>(), new TreeSet<>());
        for (int id = 1; id <= states.length(); id++) {
            switch (states.charAt(id - 1)) {
                case 'b' ->
                    bins.contents()
                            .put(id, new Contents(Duration.ofHours(3L * id).toMillis(), List.of()));
                case 'w' -> bins.without().add(id);
                default -> bins.unreached().add(id);
            }
        }
        return bins;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            bb | DELETION  | t             | a=b                        | true  | keeps the topic for up to 3 h
            bw | RETENTION | t             | a=b                        | true  | There is no bin on broker 2
            b  | EMPTYING  | t             | a=b                        | true  | half its retention
            ww | EMPTYING  | t             | a=b                        | false | this cluster has no bin
            wu | DELETION  | t             | a=b                        | false | may be final
            b  | DELETION  | t             | ottla.bin.enable=false     | false | has ottla.bin.enable=false
            b  | DELETION  | __t           | a=b                        | false | internal
            b  | DELETION  | t             | remote.storage.enable=true | true  | only the part on the brokers
            b  | RETENTION | t             | remote.storage.enable=true | false | tiered
            b  | DELETION  | t-repartition | a=b                        | true  | keeps the topic
            b  | EMPTYING  | t-repartition | a=b                        | false | Kafka Streams
            b  | DELETION  | t             |                            | true  | which you may not see
            """)
    void theFateFollowsFromTheClusterAndTheTopic(
            String brokers, Fate.Cause cause, String topic, String setting, boolean mayReturn, String text) {
        var settings =
                Optional.ofNullable(setting).map(pair -> pair.split("=", 2)).map(pair -> Map.of(pair[0], pair[1]));

        Fate fate = Fate.of(bins(brokers), cause, topic, settings);

        assertThat(fate.text()).contains(text);
        assertThat(fate.mayReturn()).isEqualTo(mayReturn);
    }
}
