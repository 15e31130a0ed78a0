package io.ottla.storage.log;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.SPARSE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A position in a segment is an int, so a larger file cannot be a segment. */
class OversizedSegmentTest {
    @Test
    void aFileOfTwoGibibytesIsRefused(@TempDir Path logDir) throws IOException {
        LogTestBed bed = new LogTestBed(new FileDisk(), logDir);
        Path segment = bed.folder.resolve(SegmentFileName.of(0, SegmentFileName.Kind.LOG));
        try (FileChannel file = FileChannel.open(segment, CREATE_NEW, SPARSE, WRITE)) {
            file.write(ByteBuffer.allocate(1), Integer.MAX_VALUE);
        }

        assertThatThrownBy(bed::open).hasMessageContaining("has 2147483648 bytes, more than a segment can have");
    }
}
