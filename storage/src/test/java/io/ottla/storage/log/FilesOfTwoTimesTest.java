package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.storage.segment.SegmentFacts;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.storage.segment.SegmentFileName.Kind;
import io.ottla.storage.segment.SegmentFileName.Stage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A replica's folder has files from two times. At the earlier one, the log had segments at 0, 1, 2 and 3, each with one
 * value of the same key.
 */
class FilesOfTwoTimesTest {
    private final LogTestBed bed =
            LogTestBed.simulated(1).with("cleanup.policy", "compact").open();
    private Map<String, ByteBuffer> earlier;

    @BeforeEach
    void writeAndCopy() throws IOException {
        bed.log.health().watch(() -> {});
        addSegments(4);
        earlier = files();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void segmentsThatCompactionHasMergedAreSetAside(boolean isStopped) throws IOException {
        compact();
        if (isStopped) {
            bed.log.closing().close();
        }
        List<String> present = bed.names();
        putBack(name -> !present.contains(name));

        RecoveredLog found = bed.recoverReplica(4, isStopped);

        assertThat(baseOffsets(found)).containsExactly(0L, 3L);
        assertThat(found.health().condition()).isEqualTo(LogCondition.SOUND);
        assertThat(setAside()).containsExactly(logName(1), logName(2));
    }

    @Test
    void anOldSegmentWithTheListedNameAndSizeIsDamage() throws IOException {
        compact();
        assertThat(files().get(logName(0)).remaining())
                .isEqualTo(earlier.get(logName(0)).remaining());
        putBack(name -> name.startsWith("0".repeat(20)));

        assertThat(bed.recoverReplica(4, false).health().damage()).containsExactly(new OffsetRange(0, 3));
    }

    @Test
    void anOldSwapFileReplacesNothing() throws IOException {
        compact();
        ByteBuffer merged = files().get(logName(0));
        AtomicFile.replace(
                bed.disk, bed.folder.resolve(SegmentFileName.of(0, Kind.LOG, Stage.SWAP)), earlier.get(logName(0)));

        assertThat(bed.recoverReplica(4, false).health().damage()).isEmpty();
        assertThat(files().get(logName(0))).isEqualTo(merged);
    }

    @Test
    void segmentsThatATruncationHasRemovedStayOut() throws IOException {
        bed.log.truncateTo(1, bed.nowMs);
        bed.append(bed.keyed("key", "other"));
        bed.log.closing().close();
        List<String> present = bed.names();
        putBack(name -> !present.contains(name));

        assertThat(bed.recoverReplica(2, true).logEndOffset()).isEqualTo(2);
        assertThat(setAside()).containsExactly(logName(2), logName(3));
    }

    @Test
    void anOldListEndsTheLogBeforeNewSegmentsAfterAGap() throws IOException {
        bed.append(bed.keyed("key", "missed by the copy"));
        addSegments(2);
        putBack(name -> true);

        RecoveredLog found = bed.recoverReplica(4, false);

        assertThat(found.logEndOffset()).isEqualTo(4);
        assertThat(found.health().trust()).isEqualTo(LogTrust.SHORT);
        assertThat(setAside()).containsExactly(logName(5), logName(6));
    }

    @Test
    void rollsThatTheListLacksStay() throws IOException {
        addSegments(2);
        putBack(SegmentFileName.LIST::equals);

        RecoveredLog found = bed.recoverReplica(3, false);

        assertThat(baseOffsets(found)).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
        assertThat(found.health().condition()).isEqualTo(LogCondition.SOUND);
    }

    @Test
    void anOldListTakesNoSegmentsThatMayLackTombstones() throws IOException {
        addSegments(2);
        bed.log.compactor().marks().raiseRemoved(5);
        putBack(name -> true);

        assertThat(bed.recoverReplica(4, false).logEndOffset()).isEqualTo(4);
    }

    @Test
    void aListThatIsDamagedBeforeItsEndSetsNothingAside() throws IOException {
        compact();
        addSegments(1);
        int sizeBytes = earlier.get(SegmentFileName.LIST).remaining();
        bed.simulatedDisk().flipBit(bed.folder.resolve(SegmentFileName.LIST), Byte.SIZE * (sizeBytes - 3L));

        RecoveredLog found = bed.recoverReplica(5, false);

        assertThat(baseOffsets(found)).containsExactly(0L, 3L, 4L);
        assertThat(found.health().condition()).isEqualTo(LogCondition.SOUND);
    }

    private void addSegments(int count) {
        for (int i = 0; i < count; i++) {
            bed.log.roll(bed.nowMs);
            bed.append(bed.keyed("key", "value"));
        }
        bed.log.updateHighWatermark(bed.log.logEndOffset());
        bed.flush();
    }

    private void compact() {
        bed.compact();
        bed.deletions.takeAll().forEach(deletion -> deletion.run(bed.disk));
    }

    private Map<String, ByteBuffer> files() throws IOException {
        Map<String, ByteBuffer> files = new TreeMap<>();
        for (String name : bed.names()) {
            files.put(name, AtomicFile.read(bed.disk, bed.folder.resolve(name)).orElseThrow());
        }
        return files;
    }

    private void putBack(Predicate<String> which) throws IOException {
        bed.disk = bed.simulatedDisk().afterKill();
        for (String name : earlier.keySet().stream().filter(which).toList()) {
            AtomicFile.replace(bed.disk, bed.folder.resolve(name), earlier.get(name));
        }
    }

    private List<String> setAside() {
        return bed.names().stream()
                .filter(name -> name.contains(CutRecords.MARK))
                .map(name -> name.substring(0, name.indexOf(CutRecords.MARK)))
                .toList();
    }

    private static List<Long> baseOffsets(RecoveredLog found) {
        return found.files().segments().stream().map(SegmentFacts::baseOffset).toList();
    }

    private static String logName(long baseOffset) {
        return SegmentFileName.of(baseOffset, Kind.LOG);
    }
}
