package io.ottla.broker.node.simulation;

import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the files of one partition on the disks of a cluster. */
record PartitionFiles(PartitionId id, SimulatedCluster cluster) {
    List<SimulatedHost> replicas() {
        return cluster.metadata().of(id).replicas().toList().stream()
                .map(cluster::host)
                .toList();
    }

    /** The segments of the host's log. The result of a compaction counts from the moment at which a start would use it. */
    List<Path> segmentsOn(SimulatedHost host) {
        return on(host, logFolderOn(host))
                .filter(file -> StoredFiles.isSegment(file) || file.toString().endsWith(".log.swap"))
                .toList();
    }

    List<ByteBuffer> logOn(SimulatedHost host) {
        return segmentsOn(host).stream().map(host.files()::content).toList();
    }

    /** The batches of each segment, up to its first damage. */
    Stream<RecordBatch> batchesOn(SimulatedHost host) {
        return segmentsOn(host).stream().flatMap(segment -> host.files().batches(segment).stream());
    }

    /** True if the host's segments have nothing but sound batches. Damage before a log's start needs no repair. */
    boolean areIntactOn(SimulatedHost host) {
        long start = host.process().orElseThrow().partition(id).log().logStartOffset();
        return start > 0
                || batchesOn(host).mapToLong(RecordBatch::sizeInBytes).sum()
                        == logOn(host).stream().mapToLong(ByteBuffer::limit).sum();
    }

    /** The files of records that the host has cut off to follow a leader. */
    List<ByteBuffer> divergedOn(SimulatedHost host) {
        return on(host, this::isOwnFolder)
                .filter(file -> file.toString().endsWith(".diverged"))
                .map(host.files()::content)
                .toList();
    }

    /** The segments and the files of cut records, on all replicas. */
    List<ByteBuffer> kept() {
        return replicas().stream()
                .flatMap(host -> on(host, folder -> isOwnFolder(folder) || isSetAside(folder))
                        .filter(file -> file.toString().contains(".log")
                                && !file.toString().endsWith(".deleted"))
                        .map(host.files()::content))
                .toList();
    }

    private Stream<Path> on(SimulatedHost host, Predicate<Path> folders) {
        StoredFiles files = host.files();
        return cluster.plan().logDirs().stream()
                .flatMap(dir -> files.in(dir).stream())
                .filter(folders)
                .filter(folder -> !isOfDeletedTopic(files, folder))
                .flatMap(folder -> files.in(folder).stream());
    }

    /** A mirror that is made anew copies the same batches again, so the leftovers of the earlier one look like its own. */
    private boolean isOfDeletedTopic(StoredFiles files, Path folder) {
        List<PartitionId> earlier = cluster.checks().deletedLike(id);
        Path file = folder.resolve("partition.metadata");
        if (earlier.isEmpty() || !files.in(folder).contains(file)) {
            return false;
        }
        String text = StandardCharsets.ISO_8859_1.decode(files.content(file)).toString();
        return earlier.stream()
                .anyMatch(former -> text.contains(former.topicId().toString()));
    }

    /** The copy of a move between log directories counts only at the move's end, when it is the only log for a moment. */
    private Predicate<Path> logFolderOn(SimulatedHost host) {
        Predicate<Path> isCurrent = folder -> folder.endsWith(id.folderName());
        return on(host, isCurrent).findAny().isPresent() ? isCurrent : this::isOwnFolder;
    }

    private boolean isOwnFolder(Path folder) {
        String name = folder.getFileName().toString();
        String own = id.folderName();
        return name.startsWith(own) && (name.equals(own) || name.endsWith("-future"));
    }

    private boolean isSetAside(Path folder) {
        String name = folder.getFileName().toString();
        return name.startsWith(id.folderName() + ".") && name.endsWith("-stray");
    }
}
