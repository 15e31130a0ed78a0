package io.ottla.storage.disk;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * On a failing disk, a folder may open although its entries cannot be read. Linux has such a folder without a disk: the
 * {@code net} folder of a thread that has ended.
 */
@EnabledOnOs(OS.LINUX)
class FailedListingTest {
    private static final int ATTEMPTS = 100;

    private record OpenFolder(Path path, DirectoryStream<Path> stream) {}

    @Test
    @SuppressWarnings("StreamResourceLeak") // The folder stays open after its thread's end.
    void aFolderWhoseEntriesCannotBeReadIsNotEmpty() throws Exception {
        FutureTask<OpenFolder> opening = new FutureTask<>(() -> {
            Path net = Path.of("/proc/thread-self/net").toRealPath();
            return new OpenFolder(net, Files.newDirectoryStream(net));
        });
        new Thread(opening).start();
        OpenFolder open = opening.get();
        try {
            Optional<Path> folder = descriptorOf(open.path());
            assumeTrue(folder.isPresent() && becomesUnreadable(folder.get()), "this kernel has no such folder");

            assertThatThrownBy(() -> new FileDisk().list(folder.get())).isInstanceOf(IOException.class);
        } finally {
            open.stream().close();
        }
    }

    /** The path by which an open folder can be reached after its name is gone. */
    private static Optional<Path> descriptorOf(Path folder) throws IOException {
        List<Path> descriptors;
        try (Stream<Path> all = Files.list(Path.of("/proc/self/fd"))) {
            descriptors = all.toList();
        }
        return descriptors.stream().filter(one -> leadsTo(one, folder)).findFirst();
    }

    private static boolean leadsTo(Path descriptor, Path folder) {
        try {
            return Files.readSymbolicLink(descriptor).toString().startsWith(folder.toString());
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }

    /** The kernel ends a thread a moment after its last task. */
    private static boolean becomesUnreadable(Path folder) throws InterruptedException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
                entries.forEach(entry -> {});
            } catch (DirectoryIteratorException unreadable) {
                return true;
            } catch (IOException notOpened) {
                return false;
            }
            Thread.sleep(10);
        }
        return false;
    }
}
