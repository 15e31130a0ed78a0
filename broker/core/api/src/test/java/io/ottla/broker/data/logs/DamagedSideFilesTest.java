package io.ottla.broker.data.logs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.dirs.OffsetCheckpoint;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Followers take over their leader's log start and epochs. So a fault of one disk must change neither. */
class DamagedSideFilesTest {
    private static final long RETENTION_MS = Duration.ofDays(7).toMillis();

    private final RestartedReplica replica = new RestartedReplica();
    private final Path folder = replica.log().folder();

    private void replace(Path file, String line, String damaged) throws IOException {
        String text = UTF_8.decode(replica.disk.content(file)).toString();
        assertThat(text).contains(line);
        AtomicFile.replace(replica.disk, file, UTF_8.encode(text.replace(line, damaged)));
    }

    private long logStartOffsetAt(long timeMs) {
        replica.broker.advance(timeMs - replica.broker.nowMs());
        replica.log().retention().apply(timeMs);
        return replica.log().logStartOffset();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 8})
    void aWrongLogStartDeletesNothing(int start) throws IOException {
        replica.stop();
        replace(folder.resolveSibling(OffsetCheckpoint.LOG_START_OFFSET.fileName()), "topic 0 0", "topic 0 " + start);

        assertThat(replica.start().log().logStartOffset()).isZero();
        assertThat(replica.log().logEndOffset()).isEqualTo(3);
    }

    @Test
    void aRightLogStartIsKept() {
        replica.log().advanceLogStartOffset(2);

        assertThat(replica.stop().start().log().logStartOffset()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0 3", "5 3", "1 1", "1 5", "1 7"})
    void wrongEpochsAreRebuilt(String entry) throws IOException {
        replica.setInSync(1);
        replica.append("d", "e", "f");
        List<EpochEntry> epochs = replica.log().epochs().entries();
        replica.setInSync(2);
        replica.stop();
        replace(folder.resolve("leader-epoch-checkpoint"), "1 3", entry);

        assertThat(replica.start().log().epochs().entries()).isEqualTo(epochs);
    }

    @Test
    void aWrongTimeIndexExpiresNothing() throws IOException {
        long writtenMs = replica.broker.nowMs();
        replica.stop();
        Path index = folder.resolve(SegmentFileName.of(0, SegmentFileName.Kind.TIME_INDEX));
        AtomicFile.replace(replica.disk, index, ByteBuffer.allocate(12).putLong(0, writtenMs / 2));
        replica.start();

        assertThat(logStartOffsetAt(writtenMs + RETENTION_MS - 1_000)).isZero();
        assertThat(logStartOffsetAt(writtenMs + RETENTION_MS + 1_000)).isEqualTo(3);
    }

    @Test
    void aMissingSegmentDoesNotExpireWithTheOneBeforeIt() throws IOException {
        long writtenMs = replica.broker.nowMs();
        replica.broker.advance(2_000);
        replica.append("d", "e");
        replica.stop().deleteSegment(3).start();

        assertThat(logStartOffsetAt(writtenMs + RETENTION_MS + 1_000)).isEqualTo(2);

        assertThat(logStartOffsetAt(writtenMs + RETENTION_MS + 3_000)).isEqualTo(5);
    }
}
