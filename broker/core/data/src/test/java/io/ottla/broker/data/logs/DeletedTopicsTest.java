package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A deleted topic leaves little in the heap. */
class DeletedTopicsTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1);

    @Test
    void itsTrafficIsForgottenWithoutAScrape() {
        broker.service.partitions().countTraffic();
        Uuid id = broker.createTopic("topic", 1);
        broker.service.partitions().traffic().written("topic", 1, 100);

        broker.deleteTopic(id);

        assertThat(broker.service.partitions().traffic().sums(List.of("topic"))).isEmpty();
    }

    @Test
    @Tag("full")
    void onlyALimitedNumberOfFoldersWaitForTheirDeletion() throws IOException {
        Uuid id = broker.createTopic("topic", LogFolderOwner.WAITING_DELETIONS_MAX + 5);

        broker.deleteTopic(id);
        assertThat(deletedFolders()).isEqualTo(LogFolderOwner.WAITING_DELETIONS_MAX);

        broker.advance(61_000);
        // The files go in steps.
        broker.advance(20);
        assertThat(deletedFolders()).isZero();
    }

    private long deletedFolders() throws IOException {
        long count = 0;
        for (String dataFolder : List.of("/data/a", "/data/b")) {
            count += broker.disk.list(Path.of(dataFolder)).stream()
                    .filter(name -> name.endsWith("-delete"))
                    .count();
        }
        return count;
    }
}
