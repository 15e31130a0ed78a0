package io.ottla.broker.tier.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.object.FolderStore;
import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteKeys;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.remote.SavedOffset;
import io.ottla.storage.remote.SavedState;
import io.ottla.storage.remote.SavedTopic;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavingTest {

    private final Set<Uuid> deleted = new HashSet<>();
    private SavedState saved;
    private TopicSaver saver;

    @BeforeEach
    void open(@TempDir Path root) {
        saved = new SavedState(new Bucket(new FolderStore(new FileDisk(), root, new Random(1)), new RemoteKeys("")));
        saver = new TopicSaver(saved, () -> deleted, () -> {});
    }

    private static SavedTopic topic(int id) {
        return new SavedTopic(
                "t" + id, new Uuid(id, id), 2, 3, Map.of("cleanup.policy", ""), Map.of("retention.ms", "-1"), 0, 1_000);
    }

    private static SavedOffset offset(String group, long nextOffset, int leaderEpoch) {
        return new SavedOffset(
                new SavedOffset.Group(group, false),
                new RemotePartition("t", new Uuid(1, 1), 0),
                nextOffset,
                leaderEpoch,
                "ä\n\"");
    }

    private static RemotePartition source(int cluster) {
        return new RemotePartition("__consumer_offsets", new Uuid(cluster, cluster), 0);
    }

    @Test
    void anAbsentTopicStaysUntilItsDeletionIsProved() throws IOException {
        saver.save(List.of(topic(1), topic(2), topic(3)));
        deleted.add(topic(1).id());
        saved.bucket().noteDeleted(topic(2).id());

        saver.save(List.of(topic(4)));

        assertThat(saved.topics()).containsExactly(topic(3), topic(4));
    }

    @Test
    void topicsShareTheirDefaultsInTheHeap() throws IOException {
        saver.save(List.of(topic(1), topic(2)));

        List<SavedTopic> read = saved.topics();

        assertThat(read.getFirst().defaults()).isSameAs(read.getLast().defaults());
    }

    @Test
    void aLateWriteIsRepairedAfterSomeRounds() throws IOException {
        saver.save(List.of(topic(1)));
        saved.saveTopics(List.of());
        for (int round = 0; round < LastSaved.SKIPS_MAX; round++) {
            saver.save(List.of(topic(1)));
        }
        assertThat(saved.topics()).isEmpty();

        saver.save(List.of(topic(1)));

        assertThat(saved.topics()).containsExactly(topic(1));
    }

    @Test
    void topicsThatCannotBeReadAreNotReplaced() throws IOException {
        saved.bucket().store().put("ottla/topics", ObjectBody.of(new byte[3]));

        assertThatThrownBy(() -> saver.save(List.of(topic(1)))).hasMessageContaining("ottla/topics is damaged");
    }

    @Test
    void theLatestClusterWinsForEachGroupAndDamageIsNamed() throws IOException {
        saved.saveOffsets(source(1), List.of(offset("a", 90, 4), offset("b", 80, 4)));
        saved.saveOffsets(source(2), List.of(offset("a", 50, 2_000_000)));
        saved.saveOffsets(source(3), List.of(offset("a", 70, 1_000_000)));
        saved.bucket().store().put("ottla/offsets/x/0", ObjectBody.of(new byte[3]));
        List<String> damaged = new ArrayList<>();

        assertThat(saved.offsets(damaged::add)).containsExactly(offset("a", 50, 2_000_000), offset("b", 80, 4));
        assertThat(damaged).containsExactly("the object ottla/offsets/x/0 is damaged");
    }
}
