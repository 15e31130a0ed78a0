package io.ottla.storage.dirs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.checkpoint.CheckpointText;
import io.ottla.wire.io.Uuid;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The checkpoints name a log by its partition, so their offsets may be those of the log that an adoption replaces. */
class AdoptionTest {
    private static final TopicPartition ADOPTED = new TopicPartition("t", 0);
    private static final TopicPartition OTHER = new TopicPartition("t", 1);

    private final DirsTestBed bed = new DirsTestBed();

    @ParameterizedTest
    @EnumSource(names = {"LOG_START_OFFSET", "RECOVERY_POINT", "CLEANER"})
    void anAdoptedLogInheritsNoOffset(OffsetCheckpoint checkpoint) throws Exception {
        LogDir dir = stoppedDir();
        dir.write(checkpoint, Map.of(ADOPTED, 7L, OTHER, 9L));

        adopt(dir);

        assertThat(dir.read(checkpoint)).isEqualTo(Map.of(OTHER, 9L));
    }

    @Test
    void theStartsOfOtherLogsKeepTheirChecksum() throws Exception {
        LogDir dir = stoppedDir();
        dir.write(OffsetCheckpoint.LOG_START_OFFSET, sealed("t 0 7", "t 1 9"));

        adopt(dir);

        assertThat(bed.disk.content(dir.path().resolve(OffsetCheckpoint.LOG_START_OFFSET.fileName())))
                .isEqualTo(sealed("t 1 9"));
    }

    private LogDir stoppedDir() throws Exception {
        try (LogDirs dirs = bed.open()) {
            return dirs.online().getFirst();
        }
    }

    private void adopt(LogDir dir) throws Exception {
        Path stray = dir.path().resolve(PartitionFolder.strayNameOf(ADOPTED, new Uuid(1, 1)));
        bed.disk.createFolders(stray);
        try (StoppedFolder stopped = StoppedFolder.lock(bed.disk, dir.path()).orElseThrow()) {
            stopped.forgetOffsets(List.of(ADOPTED));
            stopped.adopt(stray, ADOPTED);
        }
    }

    private static ByteBuffer sealed(String... entries) {
        CheckpointText.Lines lines = new CheckpointText.Lines();
        for (String entry : entries) {
            lines.add(entry);
        }
        lines.seal();
        return lines.content();
    }
}
