package io.ottla.controller.driver;

import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.raft.Forgotten;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that the metadata log is complete, before a start changes anything. Other files reveal if the log has lost its
 * end. For example, a partition log exists, but the metadata log lacks its topic.
 *
 * <p>After a loss, a node whose log is the only one refuses to start. Any other node copies what is missing.
 */
public final class MetadataCheck {
    /** An operator sets this to the offset where the log now ends, to accept the loss. Meant for one start. */
    public static final String ACCEPTED_END_KEY = "ottla.metadata.accepted.end.offset";

    private static final Logger LOG = LoggerFactory.getLogger(MetadataCheck.class);

    private final Disk disk;
    private final MetadataFolder folder;
    private final Traces traces;
    private final Others others;
    private final OptionalLong acceptedEnd;

    private MetadataCheck(Disk disk, Path dataFolder, Traces traces, Others others, OptionalLong acceptedEnd) {
        this.disk = disk;
        this.folder = new MetadataFolder(dataFolder);
        this.traces = traces;
        this.others = others;
        this.acceptedEnd = acceptedEnd;
    }

    /** The other nodes with a copy of the metadata log. */
    public enum Others {
        /** The node's log is the only one. */
        NONE,
        /**
         * This node is one of several controllers. After a loss, its vote could elect a leader that lacks
         * committed records. So it gets a {@link CatchingUpFile}.
         */
        FELLOW_CONTROLLERS,
        /** This node is only a broker. It copies lost records from the controllers. */
        CONTROLLERS
    }

    /**
     * Evidence in the data folders about the metadata log.
     *
     * @param cleanStopEpochs for each file that marks a clean stop, the broker epoch in it. A broker epoch is the
     *     offset of the broker's registration
     * @param topicIds for the folder of each partition log on disk, the topic id; called only if the metadata log may
     *     have lost its end
     */
    public record Traces(Map<Path, Long> cleanStopEpochs, Supplier<Map<Path, Uuid>> topicIds) {
        static final Traces NONE = new Traces(Map.of(), Map::of);
    }

    /**
     * Checks the log in {@code dataFolder}. If the node may start without the lost end, sets aside the files that belong
     * to that end.
     *
     * @param acceptedEnd the end offset that the operator accepts; empty for none
     * @throws IOException when the log cannot be read, or when it has lost records and the node may not start without
     *     them
     */
    public static void run(Disk disk, Path dataFolder, Traces traces, Others others, OptionalLong acceptedEnd)
            throws IOException {
        new MetadataCheck(disk, dataFolder, traces, others, acceptedEnd).run();
    }

    /** The ids of a node's data folders in the metadata log of {@code dataFolder}. Empty if the log cannot be read. */
    public static Set<Uuid> directoryIds(Disk disk, Path dataFolder, int nodeId) {
        try {
            return MentionedIds.read(disk, new MetadataFolder(dataFolder)).directories(nodeId);
        } catch (IOException refused) {
            LOG.warn("The metadata log in {} cannot be read: {}", dataFolder, refused.getMessage());
            return Set.of();
        }
    }

    /** Tells if the metadata log in {@code dataFolder} names this node as a voter, and has never named another. */
    public static boolean isOnlyVoter(Disk disk, Path dataFolder, int nodeId) throws IOException {
        return MentionedIds.read(disk, new MetadataFolder(dataFolder)).voters().equals(Set.of(nodeId));
    }

    private void run() throws IOException {
        List<String> names = disk.exists(folder.log()) ? disk.list(folder.log()) : List.of();
        LogExtent whole = LogExtent.read(disk, folder.log(), names);
        List<String> obsolete = others == Others.NONE ? obsoleteFiles(whole, names) : List.of();
        LogExtent extent = obsolete.isEmpty() ? whole : extentWithout(obsolete, names);
        Optional<String> loss = loss(extent, names);
        if (loss.isPresent()) {
            checkIsNowhereElse();
        }
        if (others != Others.NONE) {
            prepareCopy(extent, extent.wrongEpoch().or(() -> loss), names);
            return;
        }
        if (loss.isPresent()) {
            checkAccepted(loss.get(), extent.endOffset());
            setAsideFrom(extent.endOffset() + 1, names);
        }
        if (!obsolete.isEmpty()) {
            LOG.warn(
                    "The metadata log in {} has a gap or damage at offset {}, and a later snapshot replaces those records."
                            + " The segments up to that place get names that end in {}. Once the node has started, you"
                            + " can delete them",
                    folder.log(),
                    whole.endOffset(),
                    SnapshotStore.DAMAGED_SUFFIX);
            setAside(obsolete, 0);
        }
        if (names.contains(folder.catchingUp().getFileName().toString())) {
            // The node is rolled back, or its settings named other controllers at an earlier start.
            noteForgotten(extent.endOffset(), loss.isPresent(), true);
        }
    }

    /**
     * The files of the segments up to the last gap that the latest snapshot covers. For example, a copy of an older folder
     * brings back deleted segments, with a gap after them. The later segments stay, in case that snapshot is damaged.
     */
    private List<String> obsoleteFiles(LogExtent whole, List<String> names) throws IOException {
        long snapshotOffset = names.stream()
                .flatMap(name -> MetadataFolder.snapshotOf(name).stream())
                .mapToLong(OffsetAndEpoch::offset)
                .max()
                .orElse(0);
        List<String> obsolete = List.of();
        long endOffset = whole.endOffset();
        for (SegmentFileName segment : LogExtent.segmentsIn(names)) {
            if (segment.baseOffset() > endOffset && segment.baseOffset() <= snapshotOffset) {
                obsolete = filesBefore(segment.baseOffset(), names);
                endOffset = extentWithout(obsolete, names).endOffset();
            }
        }
        return obsolete;
    }

    private static List<String> filesBefore(long baseOffset, List<String> names) {
        return names.stream()
                .filter(name -> SegmentFileName.parse(name)
                        .filter(file -> file.baseOffset() < baseOffset)
                        .isPresent())
                .toList();
    }

    private LogExtent extentWithout(List<String> obsolete, List<String> names) throws IOException {
        List<String> needed =
                names.stream().filter(name -> !obsolete.contains(name)).toList();
        return LogExtent.read(disk, folder.log(), needed);
    }

    private void checkAccepted(String loss, long endOffset) throws IOException {
        if (!acceptedEnd.equals(OptionalLong.of(endOffset))) {
            throw new IOException(loss + ". Nothing was changed. Put " + folder.log()
                    + " back from a copy. To start without the lost metadata, set " + ACCEPTED_END_KEY + "="
                    + endOffset
                    + " for one start: partition logs of lost topics are then kept in directories whose names"
                    + " end in -stray");
        }
        LOG.warn("Starting with a metadata log that lost its end, since {} allows it. {}", ACCEPTED_END_KEY, loss);
    }

    /** Removes what is damaged. A controller first notes the loss, since the removal hides it from the next start. */
    private void prepareCopy(LogExtent extent, Optional<String> loss, List<String> names) throws IOException {
        boolean knowsElection = new QuorumStateFile(disk, folder.quorumState()).isIntact();
        if (others == Others.FELLOW_CONTROLLERS) {
            noteForgotten(extent.endOffset(), loss.isPresent(), !knowsElection || extent.endOffset() == 0);
        }
        if (!knowsElection && disk.exists(folder.quorumState())) {
            disk.delete(folder.quorumState());
        }
        if (loss.isPresent()) {
            LOG.warn("{}. This node copies what is missing from the controllers", loss.get());
            // Of two epochs that do not fit together, either may be the wrong one.
            setAsideFrom(extent.wrongEpoch().isPresent() ? 0 : extent.endOffset() + 1, names);
        }
    }

    private void noteForgotten(long endOffset, boolean hasLostRecords, boolean mayHaveForgotten) throws IOException {
        CatchingUpFile file = new CatchingUpFile(disk, folder);
        Optional<Forgotten> before = file.read();
        if (before.isPresent() || hasLostRecords || mayHaveForgotten) {
            long highWatermark =
                    CommittedOffsetFile.read(disk, folder.highWatermark()).orElse(0);
            long reachedOffset = Math.max(
                    before.orElse(Forgotten.MAYBE_NEW).reachedOffset(),
                    Math.max(highWatermark, hasLostRecords ? 1 : 0));
            // By rolling back the only controller, the operator has given up the later records.
            boolean isLossAccepted = acceptedEnd.equals(OptionalLong.of(endOffset))
                    || (others == Others.NONE && reachedOffset == Forgotten.ALL_ROLLED_BACK.reachedOffset());
            file.write(new Forgotten(reachedOffset, isLossAccepted));
        }
    }

    private void checkIsNowhereElse() throws IOException {
        for (Path log : traces.topicIds().get().keySet()) {
            if (log.endsWith(folder.log().getFileName()) && !log.equals(folder.log())) {
                throw new IOException("The metadata log is in " + log + ", but metadata.log.dir is "
                        + folder.dataFolder() + ". Set metadata.log.dir=" + log.getParent()
                        + ", or stop the broker and move the log");
            }
        }
    }

    private Optional<String> loss(LogExtent extent, List<String> names) throws IOException {
        // From this offset on, a crash may have left the log unfinished, so damage is expected there.
        OptionalLong doubt = CommittedOffsetFile.readDoubt(disk, folder.committedOffset());
        if (extent.damage().isPresent() && extent.endOffset() < doubt.orElse(Long.MAX_VALUE)) {
            return extent.damage();
        }
        long furthest = extent.endOffset();
        Path witness = null;
        for (Map.Entry<Path, Long> trace : leastEnds(names, doubt.isPresent()).entrySet()) {
            if (trace.getValue() > furthest) {
                furthest = trace.getValue();
                witness = trace.getKey();
            }
        }
        if (witness != null) {
            return Optional.of(extent.end() + ", but " + witness + " shows that it once reached offset " + furthest);
        }
        return extent.mayHaveLostItsEnd() ? unknownTopic(extent) : Optional.empty();
    }

    /**
     * The offsets that the log once reached, each with the file that proves it.
     *
     * @param mayLackSnapshot true if the log may end before a snapshot, because the node crashed while it replaced the
     *     log by that snapshot. Snapshots then prove nothing
     */
    private Map<Path, Long> leastEnds(List<String> names, boolean mayLackSnapshot) throws IOException {
        Map<Path, Long> ends = new TreeMap<>();
        traces.cleanStopEpochs().forEach((file, epoch) -> ends.put(file, epoch + 1));
        for (String name : names) {
            Path file = folder.log().resolve(name);
            MetadataFolder.snapshotOf(name)
                    .filter(snapshot -> !mayLackSnapshot)
                    .ifPresent(snapshot -> ends.put(file, snapshot.offset()));
            // Producer snapshots count only after a clean stop. After a power failure, a producer snapshot may be newer
            // than the log.
            if (!traces.cleanStopEpochs().isEmpty()) {
                SegmentFileName.parse(name)
                        .filter(segment -> segment.equals(new SegmentFileName(
                                segment.baseOffset(),
                                SegmentFileName.Kind.PRODUCER_SNAPSHOT,
                                SegmentFileName.Stage.LIVE)))
                        .ifPresent(segment -> ends.put(file, segment.baseOffset()));
            }
        }
        Path committed = folder.committedOffset();
        CommittedOffsetFile.read(disk, committed).ifPresent(offset -> ends.put(committed, offset));
        return ends;
    }

    private Optional<String> unknownTopic(LogExtent extent) throws IOException {
        Map<Path, Uuid> logs = traces.topicIds().get();
        if (logs.isEmpty()) {
            return Optional.empty();
        }
        Set<Uuid> known = MentionedIds.read(disk, folder).topics();
        for (Map.Entry<Path, Uuid> log : logs.entrySet()) {
            if (!known.contains(log.getValue())) {
                return Optional.of(extent.end() + ", and lacks the topic of the partition log " + log.getKey());
            }
        }
        return Optional.empty();
    }

    /** Removes the segments that begin at {@code baseOffset} or later. Their records stay, under another name. */
    private void setAsideFrom(long baseOffset, List<String> names) throws IOException {
        disk.delete(folder.committedOffset());
        setAside(names, baseOffset);
    }

    private void setAside(List<String> names, long baseOffset) throws IOException {
        for (String name : names) {
            Optional<SegmentFileName> file = SegmentFileName.parse(name);
            if (file.isEmpty() || file.get().baseOffset() < baseOffset) {
                continue;
            }
            Path path = folder.log().resolve(name);
            if (file.get().kind() == SegmentFileName.Kind.LOG) {
                disk.rename(path, path.resolveSibling(name + SnapshotStore.DAMAGED_SUFFIX));
            } else {
                disk.delete(path);
            }
        }
    }
}
