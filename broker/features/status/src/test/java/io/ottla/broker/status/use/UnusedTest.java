package io.ottla.broker.status.use;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.use.TopicUses;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.disk.FileDisk;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.pcollections.IntTreePMap;

/** Tests when the notes of three brokers prove that a topic is unused. */
class UnusedTest {
    private static final long DAY_MS = 86_400_000;
    private static final Uuid ID = new Uuid(7, 7);

    private final Map<Integer, TopicUses> uses = new TreeMap<>();
    private final Map<Integer, UseBook> books = new TreeMap<>();
    private List<Integer> replicas = List.of(1, 2);
    private long nowMs = 1_000 * DAY_MS;

    @TempDir
    private Path folder;

    UnusedTest() {
        List.of(1, 2, 3).forEach(id -> start(id, UseBook.Saved.NOTHING));
        pass(0);
    }

    private void start(int id, UseBook.Saved saved) {
        uses.put(id, new TopicUses());
        books.put(id, new UseBook(saved, nowMs));
    }

    private void pass(long ms) {
        nowMs += ms;
        var partition = PartitionRegistration.created(
                ReplicaList.from(replicas),
                Collections.nCopies(replicas.size(), Uuid.ZERO),
                ReplicaList.from(replicas));
        var topics = List.of(new TopicImage("t", ID, IntTreePMap.singleton(0, partition)));
        books.forEach((id, book) -> book.update(topics, _ -> replicas.contains(id), uses.get(id), nowMs));
    }

    private boolean isUnusedFor(long ms) {
        List<UseField> answers = new ArrayList<>();
        books.forEach((id, book) -> answers.add(new UseField(id, book.of(Set.of(ID)))));
        return new ClusterUse(answers).of(ID, Set.copyOf(replicas)).isUnusedSince(nowMs - ms);
    }

    private UseFile save(int id) {
        UseFile file = new UseFile(new FileDisk(), folder);
        file.write(books.get(id).takeUnsaved(Uuid.ZERO, nowMs).orElseThrow());
        return file;
    }

    @Test
    void aTopicIsUnusedOnlyForAsLongAsItWasWatched() {
        pass(29 * DAY_MS);

        assertThat(isUnusedFor(29 * DAY_MS)).isTrue();
        assertThat(isUnusedFor(30 * DAY_MS)).isFalse();
    }

    @Test
    void aReadAtAFollowerCounts() {
        pass(40 * DAY_MS);
        uses.get(2).read("t", nowMs);
        pass(10 * DAY_MS);

        assertThat(isUnusedFor(10 * DAY_MS)).isTrue();
        assertThat(isUnusedFor(11 * DAY_MS)).isFalse();
    }

    @Test
    void aSilentReplicaLeavesTheUseUnknownAndAnotherSilentBrokerDoesNot() {
        pass(40 * DAY_MS);
        books.remove(3);
        assertThat(isUnusedFor(DAY_MS)).isTrue();

        books.remove(2);
        assertThat(isUnusedFor(DAY_MS)).isFalse();
    }

    @Test
    void aFormerLeaderMayHaveTakenAReadAlong() {
        pass(40 * DAY_MS);
        uses.get(1).read("t", nowMs);
        replicas = List.of(2);
        books.remove(1);
        pass(0);
        pass(DAY_MS);

        assertThat(isUnusedFor(DAY_MS)).isTrue();
        assertThat(isUnusedFor(30 * DAY_MS)).isFalse();
    }

    @Test
    void aRestartKeepsTheNotesButDoubtsTheMinutesAfterTheLastSave() {
        uses.get(1).written("t", nowMs);
        pass(0);
        UseFile file = save(1);
        nowMs += 31 * DAY_MS;
        start(1, file.read());
        pass(0);

        assertThat(isUnusedFor(30 * DAY_MS)).isTrue();
        assertThat(isUnusedFor(31 * DAY_MS - UseBook.SAVE_INTERVAL_MS)).isFalse();
    }

    @Test
    void aDamagedFileProvesNothing() throws IOException {
        UseFile file = save(1);
        byte[] bytes = Files.readAllBytes(folder.resolve(UseFile.NAME));
        bytes[bytes.length - 14] ^= 1;
        Files.write(folder.resolve(UseFile.NAME), bytes);
        nowMs += 31 * DAY_MS;
        start(1, file.read());
        pass(0);

        assertThat(isUnusedFor(DAY_MS)).isFalse();
    }

    @Test
    void onlyAUseAfterAPauseAsksForASaveAtOnce() {
        List<Long> asked = new ArrayList<>();
        uses.get(1).onUseAfterPause(() -> asked.add(nowMs));
        for (long pauseMs : List.of(0L, TopicUses.PAUSE_MS - 1, TopicUses.PAUSE_MS)) {
            nowMs += pauseMs;
            uses.get(1).read("t", nowMs);
        }

        assertThat(asked).containsExactly(1_000 * DAY_MS, nowMs);
    }
}
