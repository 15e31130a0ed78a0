package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.sim.DiskMeter;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;

/** A replica's log on a disk that counts its calls. */
final class MeteredLog {
    static final long PRODUCER = 7;

    final SimulatedDisk disk = new SimulatedDisk(1);
    final DiskMeter meter = new DiskMeter();
    final LogTestBed bed = new LogTestBed(meter.around(disk), LogTestBed.LOG_DIR).open();
    int leaderEpoch;

    /** A cleanly restarted log in which each segment has one record, and a time and a leader epoch of its own. */
    static MeteredLog withSegments(int count) {
        MeteredLog made = new MeteredLog();
        for (int i = 0; i < count; i++) {
            made.addSegment();
        }
        made.restart();
        return made;
    }

    PartitionLog log() {
        return bed.log;
    }

    void addSegment() {
        log().roll(++bed.nowMs);
        leaderEpoch++;
        copy(bed.batch("value"));
    }

    /** Adds batches of a kilobyte from one producer. */
    void addBatches(int count) {
        for (int i = 0; i < count; i++) {
            copy(bed.builder("x".repeat(1_000))
                    .producer(PRODUCER, (short) 0, (int) log().logEndOffset())
                    .build());
        }
    }

    void abortTransaction() {
        copy(bed.builder("value")
                .producer(PRODUCER + 1, (short) 0, 0)
                .transactional()
                .build());
        copy(LogTestBed.marker(PRODUCER + 1, (short) 0, false, bed.nowMs));
    }

    void copy(ByteBuffer batch) {
        RecordBatch.at(batch, 0).stampBaseOffset(log().logEndOffset());
        RecordBatch.at(batch, 0).stampLeaderEpoch(leaderEpoch);
        assertThat(bed.stage(batch, AppendOrigin.REPLICATION)).isInstanceOf(StageResult.Appended.class);
        log().write();
    }

    /** Stops the log cleanly, and returns the cost of its next start. */
    DiskMeter.Cost restart() {
        log().closing().close();
        return start(true);
    }

    /** Starts with the log's recovery point, and a stored start of 0. */
    DiskMeter.Cost start(boolean isClean) {
        DiskMeter.Cost cost = meter.of(() -> bed.own(bed.recoverReplica(log().recoveryPoint(), isClean)));
        log().health().watch(() -> {});
        log().write();
        return cost;
    }
}
