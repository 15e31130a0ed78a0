package io.ottla.storage.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.AdvisedFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the second descriptor that a growing segment keeps for advice to the page cache. */
class AdvisedFileBudgetTest {
    private final Disk disk = FileDisk.withPageCache(() -> 0, () -> 0);
    private final FileBudget budget = new FileBudget(4);

    @TempDir
    private Path folder;

    private static final class Descriptor implements AdvisedFile {
        private boolean isKept = true;

        @Override
        public void close() {
            isKept = false;
        }
    }

    @Test
    void theDescriptorClosesWithTheLastUserOfTheSegment() throws IOException {
        Descriptor descriptor = new Descriptor();
        PinnedFile segment = open("a").pin();
        assertThat(segment.advised(() -> descriptor)).isSameAs(segment.advised(Descriptor::new));
        assertThat(budget.hasSpareFiles()).as("both descriptors count").isFalse();

        segment.release();
        assertThat(descriptor.isKept).isTrue();
        segment.unpin();

        assertThat(descriptor.isKept).isFalse();
        PinnedFile next = open("b");
        assertThat(budget.hasSpareFiles()).isTrue();
        next.release();
    }

    @Test
    void noDescriptorIsKeptOnceHalfOfTheBudgetIsOpen() throws IOException {
        Descriptor descriptor = new Descriptor();
        PinnedFile first = open("a");
        PinnedFile second = open("b");

        second.advised(() -> descriptor);

        assertThat(descriptor.isKept).isFalse();
        first.release();
        second.release();
    }

    private PinnedFile open(String name) throws IOException {
        return new PinnedFile(disk.open(folder.resolve(name), Disk.Mode.CREATE), name, budget);
    }
}
