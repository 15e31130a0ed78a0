package io.ottla.storage.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.sim.Platform;
import io.ottla.storage.disk.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WindowsDiskTest {
    private static final Path OLD = Path.of("/old");
    private static final Path NEW = Path.of("/new");

    private final SimulatedDisk disk = new SimulatedDisk(1, Platform.WINDOWS);

    @Test
    void aFileStaysUsableWhileItsFolderIsRenamedAndItsOldNameIsTaken() throws IOException {
        DiskFile file = create(OLD.resolve("a"), "first");
        assertThatThrownBy(() -> disk.bare().rename(OLD, NEW)).isInstanceOf(NoPermissionException.class);

        disk.rename(OLD, NEW);
        create(OLD.resolve("a"), "other").close();
        file.write(5, UTF_8.encode("!"));

        assertThat(textOf(file)).isEqualTo("first!");
        assertThat(disk.stat(NEW.resolve("a")).sizeBytes()).isEqualTo(6);
    }

    @Test
    void filesStayReadableIfTheyAreDeletedBeforeOrAfterTheRename() throws IOException {
        DiskFile early = create(OLD.resolve("a"), "early");
        DiskFile late = create(OLD.resolve("b"), "late");

        disk.delete(OLD.resolve("a"));
        disk.rename(OLD.resolve("b"), OLD.resolve("c"));
        disk.rename(OLD, NEW);
        disk.delete(NEW.resolve("c"));
        disk.delete(NEW);

        assertThat(textOf(early)).isEqualTo("early");
        assertThat(textOf(late)).isEqualTo("late");
    }

    @Test
    void aClosedFileIsNotOpenedAgain() throws IOException {
        DiskFile file = create(OLD.resolve("a"), "first");
        disk.rename(OLD, NEW);
        file.close();

        assertThatThrownBy(file::size).isInstanceOf(ClosedChannelException.class);
        assertThat(disk.openFiles()).isZero();
    }

    @Test
    void aRenameThatAnotherProgramPreventsLeavesTheFilesUsable() throws IOException {
        DiskFile file = create(OLD.resolve("a"), "first");
        disk.bare().open(OLD.resolve("a"), Disk.Mode.READ);

        assertThatThrownBy(() -> disk.rename(OLD, NEW)).isInstanceOf(NoPermissionException.class);

        assertThat(textOf(file)).isEqualTo("first");
    }

    @Test
    void aRenameOutlastsAVirusScanner() throws IOException {
        disk.createFolders(OLD);
        Queue<IOException> refusals = new ArrayDeque<>(
                List.of(new NoPermissionException("rename", OLD, null), new FileSystemException("in use")));
        disk.inject((operation, path) -> Optional.ofNullable(refusals.poll()));

        disk.rename(OLD, NEW);

        assertThat(disk.exists(NEW)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"aux.events-0", "NUL.-1", "com1.a.b-2.0123-delete"})
    void aFolderMayBeginWithTheNameOfADevice(String name) throws IOException {
        Path folder = OLD.resolve(name);
        assertThatThrownBy(() -> disk.bare().createFolders(folder)).isInstanceOf(FileSystemException.class);

        create(folder.resolve("a"), "first").close();

        assertThat(disk.list(OLD)).containsExactly(name);
        assertThat(disk.list(folder)).containsExactly("a");
    }

    @Test
    void suchAFolderOfAnEarlierReleaseKeepsItsName() throws IOException {
        Disk allowing = new SimulatedDisk(1, Platform.MACOS);
        Path folder = OLD.resolve("aux.events-0");
        allowing.createFolders(folder);

        assertThat(new WindowsDisk(allowing, Runnable::run, pauseMs -> {}).exists(folder))
                .isTrue();
    }

    private DiskFile create(Path path, String text) throws IOException {
        disk.createFolders(path.getParent());
        DiskFile file = disk.open(path, Disk.Mode.CREATE);
        file.write(0, UTF_8.encode(text));
        return file;
    }

    private static String textOf(DiskFile file) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(100);
        file.read(0, bytes);
        return UTF_8.decode(bytes.flip()).toString();
    }
}
