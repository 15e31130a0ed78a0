package io.ottla.broker.cli.backup.upkeep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.cli.backup.format.Index;
import io.ottla.broker.cli.backup.format.Outline;
import io.ottla.broker.cli.backup.format.Overrun;
import io.ottla.broker.cli.backup.format.Point;
import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.cli.backup.format.SavedAccess;
import io.ottla.broker.cli.backup.format.SavedLog;
import io.ottla.broker.cli.backup.format.SavedStock;
import io.ottla.broker.cli.backup.format.SavedTopic;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.backup.job.Limits;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.backup.store.PackWriter;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.object.FolderStore;
import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.object.ObjectStore;
import io.ottla.storage.object.StoredObject;
import io.ottla.testkit.Guarantee;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Tests that deleted records leave a backup, and that all others stay. */
@Guarantee("safe-pruning")
class UpkeepTest {
    private static final long DAY_MS = 86_400_000;

    private final SimulatedDisk disk = new SimulatedDisk(0);
    private final RandomGenerator random = new SplittableRandom(1);
    private final ObjectStore objects = new FolderStore(disk, Path.of("/backup"), random);
    private final BackupStore store = new BackupStore(
            objects,
            "",
            new Job(new Days(), random, new Limits(1_200, 100, 0, DAY_MS, DAY_MS), Runnable::run, line -> {}));
    private final List<Index> indexes = new ArrayList<>();
    private long timeMs;

    private final class Days implements ClientClock {
        @Override
        public long nowMs() {
            return timeMs;
        }

        @Override
        public long steadyMs() {
            return timeMs;
        }

        @Override
        public void sleep(long ms) {
            pass(ms);
        }
    }

    private void pass(long ms) {
        timeMs += ms;
        disk.setTime(timeMs);
    }

    private RunId run() {
        pass(1);
        return new RunId(timeMs, 0);
    }

    /** Writes a pack in which the copies 0, 1 and so on have one offset each, of these sizes. */
    private void pack(long offset, int... sizes) throws Exception {
        PackWriter writer = new PackWriter(store, run());
        for (int copy = 0; copy < sizes.length; copy++) {
            writer.add(copy, offset, offset + 1, List.of(ByteBuffer.allocate(sizes[copy])));
        }
        indexes.addAll(writer.flush());
    }

    /** Keeps the copy 0 from an offset on. Returns the offsets and the size of each pack. */
    private List<String> repackFrom(long start) throws Exception {
        var topic = new SavedTopic(null, List.of(new SavedLog(0, start, 9, 0, null, List.of())));
        List<Index> repacked =
                new Repacking(store, new PackWriter(store, run()), List.of(topic)).run(List.copyOf(indexes));
        indexes.clear();
        indexes.addAll(repacked);
        assertThat(indexes).hasSize(1);
        return store.packs(indexes.getFirst()).stream()
                .map(pack -> pack.extents().getFirst().fromOffset() + "-"
                        + pack.extents().getLast().toOffset() + ":" + pack.bytes())
                .toList();
    }

    private void point(String key) throws Exception {
        var outline = new Outline(timeMs, Overrun.NONE, Map.of(), 0, indexes, List.of(), List.of(), SavedStock.NONE);
        store.put(key, ObjectBody.of(new Point(outline, 0, 0, SavedAccess.UNKNOWN, List.of(), List.of()).toBytes()));
    }

    @Test
    void smallAndMostlyDeletedPacksAreMergedInOrder() throws Exception {
        pack(0, 500);
        pack(1, 10);
        pack(2, 20);
        pack(3, 100, 400);
        pack(4, 400, 100);
        pack(5, 10);

        assertThat(repackFrom(1)).containsExactly("1-4:130", "4-5:500", "5-6:10");
        pass(31 * DAY_MS);
        assertThat(repackFrom(1)).containsExactly("1-4:130", "4-6:410");
    }

    @Test
    void onlyOldObjectsThatNothingNamesAreDeleted() throws Exception {
        objects.put("data/notes.log", ObjectBody.of(new byte[1]));
        pack(0, 500);
        point(run().pointKey());
        pack(1, 501);
        repackFrom(1);
        List<Index> repacked = List.copyOf(indexes);
        pack(2, 502);
        pass(2 * DAY_MS);
        point(run().checkpointKey(0));
        pack(3, 503);
        indexes.retainAll(repacked);
        point(run().pointKey());
        Pruning pruning = new Pruning(store);

        pruning.deleteUnused();
        assertThat(store.keys(RunId.PACKS)).hasSize(4);
        point(run().pointKey());
        pruning.deleteOldPoints(timeMs, 0, Set.of(), Pruning.Room.ENOUGH);
        pruning.deleteUnused();

        assertThat(objects.list(RunId.PACKS))
                .extracting(StoredObject::sizeBytes)
                .containsExactlyInAnyOrder(1L, 501L, 502L, 503L);
    }

    @Test
    void anUnreadablePointKeepsAllPacks() throws Exception {
        pack(0, 500);
        pass(2 * DAY_MS);
        String key = run().pointKey();
        store.put(key, ObjectBody.of(new byte[30]));

        assertThatThrownBy(new Pruning(store)::deleteUnused).hasMessageContaining(key);
        assertThat(store.keys(RunId.PACKS)).hasSize(1);
    }
}
