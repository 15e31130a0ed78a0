package io.ottla.storage.log;

import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.ColdRead;
import io.ottla.storage.log.read.ColdReads;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.log.repair.SegmentRepair;
import io.ottla.storage.log.repair.SegmentRepair.Next;
import io.ottla.storage.log.repair.SourceTerms;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Repairs a log from a list of another replica's batches. */
final class RepairTestBed {
    final LogTestBed logs;
    List<RecordBatch> source = List.of();
    SourceTerms terms = SourceTerms.ofPlainLog(false);
    int fetchedBatches;

    RepairTestBed(long seed) {
        logs = LogTestBed.simulated(seed).with("segment.bytes", 300).open();
    }

    /** Appends aborted and committed transactions of two producers, which overlap each other and the segments. */
    RepairTestBed fill(int rounds) {
        for (int round = 0; round < rounds; round++) {
            for (long producerId = 1; producerId <= 2; producerId++) {
                copy(logs.builder("value")
                        .producer(producerId, (short) 0, round)
                        .transactional()
                        .build());
            }
            logs.append("plain", "records");
            for (long producerId = 1; producerId <= 2; producerId++) {
                copy(LogTestBed.marker(producerId, (short) 0, (round + producerId) % 2 == 0, logs.nowMs));
            }
        }
        logs.log.roll(logs.nowMs);
        logs.log.flushes().flushAll();
        source = batches();
        return this;
    }

    private void copy(ByteBuffer batch) {
        RecordBatch.at(batch, 0).stampBaseOffset(logs.log.stagedEndOffset());
        RecordBatch.at(batch, 0).stampLeaderEpoch(0);
        logs.stage(batch, AppendOrigin.REPLICATION);
    }

    List<RecordBatch> batches() {
        List<RecordBatch> batches = new ArrayList<>();
        for (long offset = 0;
                offset < logs.log.logEndOffset();
                offset = batches.getLast().nextOffset()) {
            LogSlice slice = (LogSlice) logs.log.read(offset, 1, AtLeast.ONE_BATCH, logs.log.logEndOffset());
            batches.add(RecordBatch.at(LogTestBed.bytes(slice), 0));
            slice.release();
        }
        return batches;
    }

    List<Path> segments() throws IOException {
        return logs.disk.list(logs.folder).stream()
                .filter(name -> name.endsWith(".log"))
                .sorted()
                .map(logs.folder::resolve)
                .toList();
    }

    /** Reads the log up to its first damage, and notes that. */
    void scrub() {
        ColdReads reads = logs.log.coldReads();
        for (long offset = 0;
                offset < logs.log.logEndOffset() && !logs.log.health().isDamaged(); ) {
            ColdRead read = reads.scrub(offset, 1 << 20);
            read.run();
            read.damage()
                    .flatMap(reads::rangeOf)
                    .ifPresent(range -> logs.log.health().noteDamage(range.fromOffset(), range.toOffset()));
            offset = read.nextOffset();
        }
    }

    /** Repairs all known damage. Returns the last step's result. */
    Next repair() {
        Next next = Next.SWAP;
        while (next == Next.SWAP && logs.log.repairs().due().isPresent()) {
            if (logs.log.repairs().isInActiveSegment()) {
                if (!logs.log.rebuilds().tryToEnd(logs.nowMs)) {
                    logs.log.roll(logs.nowMs);
                    logs.log.flushes().flushAll();
                }
                continue;
            }
            SegmentRepair repair = logs.log.repairs().begin(logs.nowMs);
            next = Next.COPY;
            while (next == Next.COPY || next == Next.FILL) {
                next = next == Next.COPY
                        ? repair.copy()
                        : repair.fill(fetch(repair.wanted().fromOffset()), repair.takesAll() ? SourceTerms.ANY : terms);
            }
            if (next == Next.SWAP) {
                logs.log.repairs().finish(repair, 0, logs.nowMs);
            } else {
                logs.log.repairs().discard(repair);
            }
        }
        return next;
    }

    private List<RecordBatch> fetch(long offset) {
        fetchedBatches++;
        return List.of(source.stream()
                .filter(batch -> batch.lastOffset() >= offset)
                .findFirst()
                .orElseThrow());
    }
}
