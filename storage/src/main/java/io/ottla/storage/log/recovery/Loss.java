package io.ottla.storage.log.recovery;

import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.segment.SegmentFileName.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The verdicts on lost records, and the table of the cases that lead to them. The table's three parts are pure, and
 * {@link LogRecovery} acts on their rows. A new kind of loss is one row here, and one in {@code LossTableTest}.
 *
 * <p>A single replica gets no marks. Nothing could repair it, so it goes on with the records that it has.
 */
enum Loss {
    NONE,
    /** Lowers the log's trust to {@code LogTrust.UNSURE}. */
    UNSURE,
    /** Lowers the log's trust to {@code LogTrust.SHORT}. */
    SHORT,
    /** Marks the offsets as damaged. */
    DAMAGED,
    /** Marks the offsets as damaged, and warns if that is news. */
    MISSING,
    /** Warns that the segments with these offsets are gone. */
    GONE,
    /** Warns that the last segment lacks these offsets. */
    END_GONE,
    /** Warns that flushed records may be missing, and lowers the log's trust to {@code LogTrust.UNSURE}. */
    JOURNAL_GONE;

    /** A row, with the verdict for a log with other replicas and that for a single one. {@code to} is excluded. */
    record Case(String name, boolean holds, long from, long to, Loss replicated, Loss single) {
        Case(String name, boolean holds, Loss replicated, Loss single) {
            this(name, holds, 0, Long.MAX_VALUE, replicated, single);
        }

        Loss verdictFor(FolderFacts folder) {
            return !holds || from >= to ? NONE : folder.hasOtherReplicas() ? replicated : single;
        }
    }

    /** What the scan has met or done at the log's end. */
    enum Sign {
        CUT_BYTES,
        LONGER_INDEX,
        DELETED_SEGMENTS,
        BEGUN_ANEW
    }

    /** What a recovery knows after the scan. The {@code gaps} are those that the list or index files tell of. */
    record Scan(long first, long end, long lastBase, List<Long> snapshots, List<OffsetRange> gaps, Set<Sign> signs) {}

    /**
     * The earliest loss before the first segment. The log must keep that start. If it led with a later one, its
     * followers would delete the records that it has lost.
     */
    static Optional<Case> ofStart(FolderFacts folder, long first) {
        RecoveryRequest request = folder.request();
        long stored = request.logStartOffset();
        long listed = folder.list().sizes().keySet().stream().findFirst().orElse(first);
        // Index files show a loss even if the list is lost, too.
        long indexed = folder.files().vanished().stream().findFirst().orElse(first);
        boolean isExact = folder.expected().evidence().hasStoredStart() && !request.isTiered();
        // Release 1.0.0 keeps the list, but leaves the mark behind. The stored start makes up for that, except in
        // a tiered log. There, a missing list means that local retention has left one segment.
        boolean needsMark = folder.list().sizes().isEmpty() && (!request.isTiered() || folder.hasUnusableList());
        long marked = Math.max(stored, folder.markedFirstSegment());
        return Stream.of(
                        new Case("the mark names an earlier segment", needsMark, marked, first, MISSING, NONE),
                        new Case("the list begins earlier", true, Math.max(stored, listed), first, MISSING, NONE),
                        new Case("index files begin earlier", true, Math.max(stored, indexed), first, MISSING, NONE),
                        new Case("the stored start is earlier", isExact, stored, first, MISSING, NONE))
                .filter(row -> row.verdictFor(folder) != NONE)
                .min(Comparator.comparingLong(Case::from));
    }

    /** The cases that show when the segments are open and the file of epochs is read. */
    static List<Case> beforeScan(FolderFacts folder, Segments segments, List<EpochEntry> epochs) {
        RecoveryRequest request = folder.request();
        boolean isEmpty = segments.count() == 0;
        long first = isEmpty ? 0 : segments.first().baseOffset();
        long epochStart = epochs.isEmpty() ? 0 : epochs.getFirst().startOffset();
        // Kafka leaves most logs out of its checkpoint of start offsets. The first epoch then tells the start.
        long start = Math.max(request.logStartOffset(), epochStart);
        // After a kill, retention may have deleted segments since the log's start was last stored.
        boolean isExact = request.cleanShutdown() && !epochs.isEmpty() && !request.isTiered();
        boolean lacksJournal = !folder.unappliedMarks().isEmpty()
                && !request.cleanShutdown()
                && !folder.expected().keptAllWrites();
        return List.of(
                new Case("the journal is damaged or missing", lacksJournal, JOURNAL_GONE, JOURNAL_GONE),
                new Case("no segment is left", isEmpty, SHORT, NONE),
                new Case("no flushed segment is left", isEmpty, start, request.recoveryPoint(), GONE, GONE),
                new Case("the epochs begin earlier", isExact, start, first, GONE, GONE));
    }

    static List<Case> afterScan(FolderFacts folder, Scan scan) {
        RecoveryRequest request = folder.request();
        long first = scan.first;
        long end = scan.end;
        List<Long> snapshots = folder.baseOffsets(Kind.PRODUCER_SNAPSHOT);
        boolean listsMore = folder.list().sizes().higherKey(scan.lastBase) != null;
        boolean isOld = !scan.signs.contains(Sign.BEGUN_ANEW);
        // No batch on disk tells where the transactions began that reach into the first segment of a tiered log.
        boolean lacksPast = folder.logStartOffset(first) < first && !scan.snapshots.contains(first);
        List<Case> rows = new ArrayList<>(List.of(
                new Case("the last batch is torn", scan.signs.contains(Sign.CUT_BYTES), UNSURE, NONE),
                new Case("the index reaches further", scan.signs.contains(Sign.LONGER_INDEX), UNSURE, NONE),
                new Case("a snapshot is later", !snapshots.isEmpty() && snapshots.getLast() > end, UNSURE, NONE),
                new Case("segments were taken out", scan.signs.contains(Sign.DELETED_SEGMENTS), SHORT, NONE),
                new Case("a later segment is listed", listsMore, SHORT, NONE),
                new Case("the high watermark is later", end < folder.expected().highWatermark(), SHORT, NONE),
                new Case("flushed records are later", end < request.flushedEndOffset(), SHORT, NONE),
                new Case("the recovery point is later", isOld, end, request.recoveryPoint(), END_GONE, END_GONE),
                new Case("the first snapshot is gone", lacksPast, first, first + 1, DAMAGED, NONE)));
        for (OffsetRange gap : scan.gaps) {
            rows.add(new Case("a segment is gone or too short", true, gap.fromOffset(), gap.toOffset(), MISSING, NONE));
        }
        return rows;
    }
}
