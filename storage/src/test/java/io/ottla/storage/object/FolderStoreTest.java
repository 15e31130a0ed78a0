package io.ottla.storage.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.disk.sim.SimulatedCrash;
import io.ottla.storage.disk.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A folder keeps the promises of an object store. */
class FolderStoreTest {
    private static final Path ROOT = Path.of("/mnt/bucket");

    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final ObjectStore store = on(disk);

    private static ObjectStore on(Disk disk) {
        return new FolderStore(disk, ROOT, new Random(1));
    }

    private static List<String> folders(ObjectStore store, String prefix) throws IOException {
        List<String> found = new ArrayList<>();
        store.folders(prefix, found::add);
        return found;
    }

    @Test
    void aRangeEndsAtItsLengthOrWithTheObject() throws IOException {
        byte[] content = new byte[300_000];
        new Random(2).nextBytes(content);
        store.put("a/b", ObjectBody.of(content));

        assertThat(Channels.newInputStream(store.get("a/b", 5, 3))).hasBinaryContent(Arrays.copyOfRange(content, 5, 8));
        assertThat(Channels.newInputStream(store.get("a/b", 299_990, 50)))
                .hasBinaryContent(Arrays.copyOfRange(content, 299_990, 300_000));
        assertThat(store.find("a/c")).isEmpty();
    }

    @Test
    void aPrefixMayEndWithinANameAndEmptyFoldersVanish() throws IOException {
        for (String key : List.of("ab/1/x", "ac/y", "ad", "b/z")) {
            store.put(key, ObjectBody.of(new byte[1]));
        }
        assertThat(store.list("a")).extracting(StoredObject::key).containsExactly("ab/1/x", "ac/y", "ad");
        assertThat(folders(store, "a")).containsExactly("b", "c");

        store.delete("ab/1/x");
        store.delete("ab/1/x");

        assertThat(folders(store, "")).containsExactly("ac", "b");
    }

    @Test
    void aLinkToAnotherVolumeOutlivesDeletions(@TempDir Path root, @TempDir Path volume) throws IOException {
        Files.createSymbolicLink(root.resolve("prod"), volume);
        ObjectStore linked = new FolderStore(new FileDisk(), root, new Random(1));
        linked.put("prod/a/x", ObjectBody.of(new byte[1]));
        linked.put("prod/b/y", ObjectBody.of(new byte[1]));

        linked.delete("prod/a/x");

        assertThat(linked.list("")).extracting(StoredObject::key).containsExactly("prod/b/y");
    }

    @Test
    void aKeyCannotLeaveTheRoot() {
        assertThatThrownBy(() -> store.put("../x", ObjectBody.of(new byte[1]))).hasMessageContaining("leads out of");
    }

    @Test
    void aPowerFailureLeavesAnObjectWholeOrMissingAndAFinishedPutStays() throws IOException {
        byte[] content = {1, 2, 3};
        for (int step = 1; step < 60; step++) {
            SimulatedDisk failing = new SimulatedDisk(step);
            failing.crashIn(step);
            boolean isFinished = true;
            try {
                on(failing).put("a/b/c", ObjectBody.of(content));
            } catch (SimulatedCrash crash) {
                isFinished = false;
            }
            SimulatedDisk after = failing.afterPowerLoss();
            ObjectStore left = on(after);

            if (isFinished || !folders(left, "").isEmpty()) {
                assertThat(left.find("a/b/c").orElseThrow()).isEqualTo(content);
            }
            left.dropUnfinished("", key -> true, Long.MAX_VALUE);
            if (after.exists(ROOT.resolve("a/b"))) {
                assertThat(after.list(ROOT.resolve("a/b"))).isSubsetOf("c");
            }
        }
    }
}
