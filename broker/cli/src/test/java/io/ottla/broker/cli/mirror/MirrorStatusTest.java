package io.ottla.broker.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.configdef.TopicMirror;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the layout of the table of topics. */
class MirrorStatusTest {
    private static final TopicMirror PROMOTED = new TopicMirror(
            new TopicMirror.Source("old", 0, 0, Uuid.ZERO, "other"), TopicMirror.State.PROMOTED, Map.of(), List.of());

    private static List<String> table(String... names) {
        List<MirrorCluster.Topic> topics = Stream.of(names)
                .map(name -> new MirrorCluster.Topic(name, 3, PROMOTED, 0))
                .toList();
        List<String> lines = new MirrorStatus(topics, new Survey(new MetadataResponse(), Map.of())).lines();
        return lines.subList(1, lines.size());
    }

    @Test
    void theFirstColumnIsAsWideAsTheLongestName() {
        assertThat(table("in", "customer-orders"))
                .containsExactly(
                        "  TOPIC            STATE      PARTITIONS  LAG (RECORDS)      LAG (S)",
                        "  in               promoted            3              -            -",
                        "  customer-orders  promoted            3              -            -");
    }

    @Test
    void aVeryLongNameWidensOnlyItsOwnRow() {
        String longName = "a".repeat(61);

        assertThat(table("in", longName))
                .containsExactly(
                        "  TOPIC  STATE      PARTITIONS  LAG (RECORDS)      LAG (S)",
                        "  in     promoted            3              -            -",
                        "  " + longName + "  promoted            3              -            -");
    }
}
