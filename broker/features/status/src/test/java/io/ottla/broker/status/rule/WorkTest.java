package io.ottla.broker.status.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.Viewer;
import io.ottla.broker.api.sign.Work;
import io.ottla.broker.status.ClusterState.Folder;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The status tells of background work. */
class WorkTest {
    private static Sign copy(String topic, int partition, long doneBytes, String waitsFor) {
        return new Work("copy", new TopicPartition(topic, partition), 1, doneBytes, 600, waitsFor).toSign();
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 1_000})
    void manyJobsBecomeAFewRowsWithoutHiddenTopics(int jobs) {
        List<Sign> all = new ArrayList<>(List.of(copy("hidden", 0, 0, "")));
        for (int i = 0; i < jobs; i++) {
            all.add(copy("t", i, 0, i < 10 ? "" : i + " MiB more room"));
        }
        List<Work> rows = Sign.shown(all, new Viewer(true, "t"::equals, "t"::equals, group -> true)).stream()
                .flatMap(sign -> Work.in(sign).stream())
                .toList();

        assertThat(rows).extracting(Work::logs).containsExactly(1L, 1L, 1L, 7L, 1L, 1L, 1L, jobs - 13L);
        assertThat(rows.getLast().totalBytes()).isEqualTo(600 * (jobs - 13L));
    }

    @Test
    void theNewSegmentOfARepairIsNoOtherFile() {
        Folder full = new Folder("/a", true, 1_000, 10, "t", 390);
        Sign repair = new Work("repair", new TopicPartition("t", 0), 1, 390, 600, "").toSign();

        assertThat(new Facts().second(full, repair).findings().getFirst().cause())
                .startsWith("Topics fill")
                .contains("while it copies");
        assertThat(new Facts()
                        .second(full, copy("t", 0, 0, "room"))
                        .findings()
                        .getFirst()
                        .cause())
                .startsWith("Other files fill");
    }
}
