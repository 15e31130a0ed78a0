package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Requests;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.cut.CutTask;
import io.ottla.storage.log.cut.LogCuts;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The records that a reversal has saved outlast their log, and the broker reports them until they are deleted. */
class ReversedFilesTest {
    private static final TopicPartition PARTITION = new TopicPartition("topic", 0);
    private static final long PAST_DELETIONS_MS = 70_000;

    private SimulatedBroker broker = SimulatedBroker.start(1);
    private final Uuid topicId = broker.createTopic("topic", 1);

    @BeforeEach
    void saveRecords() {
        new Requests(broker).appendAll("topic", 0, "a");
        LogCuts cuts = broker.partition("topic", 0).log().cuts();
        CutTask task = cuts.begin(0, CutFile.Reason.REVERSED, broker.nowMs());
        task.run(broker.disk);
        cuts.finish(task, broker.nowMs());
        cuts.complete();
        broker = broker.startAgain(broker.disk.afterKill());
    }

    @Test
    void theyOutlastAReassignment() throws IOException {
        broker.apply(new PartitionChangeRecord()
                .topicId(topicId)
                .partitionId(0)
                .replicas(List.of(2))
                .isr(List.of(2))
                .leader(2)
                .directories(List.of(new Uuid(7, 7))));
        broker.publishWithoutSettling();
        assertKeptOnceIn("-stray");
    }

    @Test
    void theyOutlastADeletionOfTheTopicAndARestart() throws IOException {
        broker.deleteTopic(topicId);
        broker = broker.startAgain(broker.disk.afterKill());
        assertKeptOnceIn("-stray");
    }

    @Test
    void theyOutlastADeletionThatTheBrokerHasMissed() throws IOException {
        broker.apply(new RemoveTopicRecord().topicId(topicId));
        broker = broker.startAgain(broker.disk.afterKill(), Set.of(topicId));
        assertKeptOnceIn("-stray");
    }

    @Test
    void theyMoveToAnotherDataFolder() throws IOException {
        broker.service.moves().order(List.of(new ReplicaMoves.Order(PARTITION, "/data/b")), codes -> {});
        assertKeptOnceIn("/data/b/topic-0");
    }

    private void assertKeptOnceIn(String endOfFolder) throws IOException {
        broker.advance(PAST_DELETIONS_MS);
        List<Path> files = savedFiles();
        assertThat(files).hasSize(1);
        assertThat(files.getFirst().getParent().toString()).endsWith(endOfFolder);
        assertThat(broker.service.withReversedFiles()).containsExactly(PARTITION);

        broker.disk.delete(files.getFirst());
        broker.advance(PAST_DELETIONS_MS);
        assertThat(broker.service.withReversedFiles()).isEmpty();
    }

    private List<Path> savedFiles() throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path dir : SimulatedBroker.DIRS) {
            for (String folder : broker.disk.list(dir)) {
                if (folder.startsWith("topic-0")) {
                    broker.disk.list(dir.resolve(folder)).stream()
                            .filter(CutFile::isOfReversal)
                            .forEach(name -> files.add(dir.resolve(folder).resolve(name)));
                }
            }
        }
        return files;
    }
}
