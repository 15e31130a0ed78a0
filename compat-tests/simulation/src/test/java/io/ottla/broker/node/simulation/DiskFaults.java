package io.ottla.broker.node.simulation;

import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.batch.RecordBatch;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Damages the files of a node whose process has ended. An instance serves one run. */
final class DiskFaults {
    /** A batch's offset, length, leader epoch and magic. */
    private static final int BEFORE_CRC_BYTES = 17;

    private static final int PAGE_BYTES = 4096;
    private static final int EPOCH_LOW_BYTE = 15;

    private final SimulatedCluster cluster;
    private final RandomGenerator random;
    private final int favourite;
    private final Map<SimulatedHost, Map<Path, byte[]>> backups = new HashMap<>();

    DiskFaults(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.random = cluster.random();
        this.favourite = random.nextInt(Integer.MAX_VALUE);
    }

    void strike(SimulatedHost host) {
        if (!host.journalFiles().isEmpty() && random.nextInt(4) == 0) {
            damageJournal(host);
            return;
        }
        host.applyJournals();
        switch (random.nextInt(11)) {
            case 0 -> empty(host);
            case 1 -> {
                if (random.nextInt(3) == 0) {
                    addOldFiles(host);
                } else {
                    restore(host);
                }
            }
            case 2 -> deleteOtherFile(host);
            case 3 ->
                inAnyLog(
                        host,
                        (records, segments) -> delete(
                                host, List.of(records), segments.getFirst().getParent()));
            case 4 -> inAnyLog(host, (records, segments) -> deleteSegment(host, records, cluster.anyOf(segments)));
            case 5 -> {
                if (!cluster.checks().keepsPower(host)) {
                    host.losePower();
                    cutTail(host);
                }
            }
            case 6, 7 -> breakSector(host);
            case 8 -> breakOtherSector(host);
            default -> flipBit(host);
        }
    }

    /** Cuts the power, and deletes a file of a journal, or flips a bit or breaks a sector near the start of a page. */
    void damageJournal(SimulatedHost host) {
        if (cluster.checks().isSpared(host, cluster.checks().withKeyed())) {
            return;
        }
        cluster.log().expectFindings();
        cluster.checks().withKeyed().forEach(records -> records.spoil(host));
        host.losePower(files -> {
            if (!host.journalFiles().isEmpty()) {
                Path file = cluster.anyOf(host.journalFiles());
                int pages = files.content(file).limit() / PAGE_BYTES;
                cluster.log().trace("node " + host.id + " gets damage in " + file);
                if (pages == 0 || random.nextInt(3) == 0) {
                    files.delete(file);
                } else if (random.nextBoolean()) {
                    files.breakSector(file, (long) PAGE_BYTES * random.nextInt(pages) + random.nextInt(300));
                } else {
                    files.flipBit(file, (long) Byte.SIZE * PAGE_BYTES * random.nextInt(pages) + random.nextInt(800));
                }
            }
        });
    }

    private void harm(SimulatedHost host, List<CommittedRecords> logs, String what, Runnable fault) {
        cluster.log().expectFindings();
        cluster.checks().harm(host, logs, what, fault);
    }

    private void inAnyLog(SimulatedHost host, BiConsumer<CommittedRecords, List<Path>> fault) {
        if (!cluster.checks().all().isEmpty()) {
            // Faults of several replicas should often meet in one partition.
            List<CommittedRecords> all = cluster.checks().withKeyed();
            CommittedRecords records =
                    all.get((random.nextInt(3) == 0 ? random.nextInt(all.size()) : favourite) % all.size());
            cluster.plan().logDirs().stream()
                    .map(dir -> host.files().segmentsIn(dir.resolve(records.id.folderName())))
                    .filter(segments -> !segments.isEmpty() && !cluster.checks().isSpared(host, List.of(records)))
                    .findFirst()
                    .ifPresent(segments -> fault.accept(records, segments));
        }
    }

    private void delete(SimulatedHost host, List<CommittedRecords> logs, Path path) {
        harm(host, logs, "the loss of " + path, () -> host.files().delete(path));
    }

    private void deleteSegment(SimulatedHost host, CommittedRecords records, Path segment) {
        records.spoil(host);
        delete(host, List.of(records), segment);
    }

    private void deleteOtherFile(SimulatedHost host) {
        anyOtherFile(host).ifPresent(file -> delete(host, List.of(), file));
    }

    private void breakOtherSector(SimulatedHost host) {
        anyOtherFile(host).ifPresent(file -> {
            int sizeBytes = host.files().content(file).limit();
            if (sizeBytes > 0) {
                int position = random.nextInt(sizeBytes);
                String what = "a bad sector at " + position + " in " + file;
                harm(host, List.of(), what, () -> host.files().breakSector(file, position));
            }
        });
    }

    /** An index, a checkpoint or the like. A node refuses to start without its ids or its metadata log. */
    private Optional<Path> anyOtherFile(SimulatedHost host) {
        List<Path> files = host.files()
                .below(StoredFiles.ROOT)
                .filter(file -> !StoredFiles.isSegment(file)
                        && !file.startsWith(cluster.plan().metadataLog())
                        && !file.endsWith("meta.properties"))
                .toList();
        return files.isEmpty()
                ? Optional.empty()
                : Optional.of(cluster.anyOf(files)).filter(file -> !isIdOfReplaceableTopic(file));
    }

    /** Deleting a log's id is the operator's way to give the log to a new topic of the same name, as storms create. */
    private boolean isIdOfReplaceableTopic(Path file) {
        return file.endsWith("partition.metadata")
                && cluster.plan().pace() == Pace.HURRIED
                && file.getParent().getFileName().toString().startsWith(ClusterClients.PLAIN);
    }

    /** Cuts a log as a disk does that has only claimed to have forced its end. */
    void cutTail(SimulatedHost host) {
        inAnyLog(host, (records, segments) -> {
            byte[] bytes = host.files().copyOf(segments.getLast());
            int left = random.nextInt(bytes.length + 1);
            harm(
                    host,
                    List.of(records),
                    "a cut of " + segments.getLast() + " to " + left + " bytes",
                    () -> host.files().write(segments.getLast(), Arrays.copyOf(bytes, left)));
        });
    }

    /** Flips a bit of a committed batch. Half of the time it is in the fields that the CRC leaves out. */
    void flipBit(SimulatedHost host) {
        inAnyLog(host, (records, segments) -> {
            Path segment = cluster.anyOf(segments);
            List<RecordBatch> batches = host.files().batches(segment).stream()
                    .filter(batch -> batch.bytes().equals(records.batches().get(batch.baseOffset())))
                    .toList();
            if (!batches.isEmpty()) {
                RecordBatch batch = cluster.anyOf(batches);
                int bit = random.nextInt(Byte.SIZE * (random.nextBoolean() ? BEFORE_CRC_BYTES : batch.sizeInBytes()));
                if (!canBeNoticed(
                        records,
                        segments.stream()
                                .flatMap(one -> host.files().batches(one).stream())
                                .toList(),
                        batch,
                        bit)) {
                    return;
                }
                records.spoil(host);
                harm(
                        host,
                        List.of(records),
                        "a flip of bit %d of byte %d at offset %d in %s"
                                .formatted(bit % Byte.SIZE, bit / Byte.SIZE, batch.baseOffset(), segment),
                        () -> host.files().flipBit(segment, (long) Byte.SIZE * batch.position() + bit));
            }
        });
    }

    /** Makes a sector of committed batches unreadable. It may touch several of them. */
    private void breakSector(SimulatedHost host) {
        inAnyLog(host, (records, segments) -> {
            Path segment = cluster.anyOf(segments);
            int committedBytes = host.files().batches(segment).stream()
                    .takeWhile(batch -> batch.bytes().equals(records.batches().get(batch.baseOffset())))
                    .mapToInt(RecordBatch::sizeInBytes)
                    .sum();
            boolean isWhole = committedBytes == host.files().content(segment).limit();
            int choices = isWhole ? committedBytes : committedBytes - committedBytes % SimulatedDisk.BAD_SECTOR_BYTES;
            if (choices > 0) {
                int position = random.nextInt(choices);
                records.spoil(host);
                String what = "a bad sector at " + position + " in " + segment;
                harm(host, List.of(records), what, () -> host.files().breakSector(segment, position));
            }
        });
    }

    /** Damages the same batch on all replicas. All nodes must be down. */
    void damageOneBatchEverywhere() {
        CommittedRecords records = cluster.anyOf(cluster.checks().withKeyed());
        if (!records.history.due().isEmpty()) {
            long offset = cluster.anyOf(List.copyOf(records.history.due()));
            records.files.replicas().forEach(host -> damageBatch(host, records, offset));
        }
    }

    /** Flips a bit of the batch that begins at this offset, breaks a sector there, or deletes its segment. */
    void damageBatch(SimulatedHost host, CommittedRecords records, long offset) {
        harm(host, List.of(records), "damage to " + records.id + " at " + offset, () -> damage(host, records, offset));
    }

    private void damage(SimulatedHost host, CommittedRecords records, long offset) {
        records.spoil(host);
        for (Path segment : records.files.segmentsOn(host)) {
            Optional<RecordBatch> batch = host.files().batches(segment).stream()
                    .filter(one -> one.baseOffset() == offset)
                    .findFirst();
            if (batch.isPresent() && random.nextInt(4) == 0) {
                host.files().delete(segment);
            } else if (batch.isPresent() && random.nextInt(3) == 0) {
                host.files().breakSector(segment, batch.get().position() + RecordBatch.HEADER_SIZE);
            } else if (batch.isPresent()) {
                host.files().flipBit(segment, (long) Byte.SIZE * (batch.get().position() + RecordBatch.HEADER_SIZE));
            }
        }
    }

    /**
     * False if the log could have been written as it is after the flip. Kafka's format has no checksum for a batch's
     * offset and leader epoch, so only its neighbours can contradict them.
     */
    private boolean canBeNoticed(CommittedRecords records, List<RecordBatch> log, RecordBatch batch, int bit) {
        if (bit >= Byte.SIZE * BEFORE_CRC_BYTES) {
            return true;
        }
        if (records.history.isCleaned() && (bit < Long.SIZE || bit / Byte.SIZE == EPOCH_LOW_BYTE)) {
            // The offset may land in a gap, and compaction may remove the neighbours.
            return false;
        }
        int at = log.stream().map(RecordBatch::bytes).toList().indexOf(batch.bytes());
        List<RecordBatch> near = log.subList(Math.max(0, at - 1), Math.min(log.size(), at + 2));
        if (near.stream().anyMatch(one -> !one.bytes().equals(records.batches().get(one.baseOffset())))) {
            return false;
        }
        int epoch = batch.partitionLeaderEpoch() ^ (1 << (bit % Byte.SIZE));
        int lowest = at == 0 ? 0 : near.getFirst().partitionLeaderEpoch();
        int highest = at == log.size() - 1
                ? cluster.metadata().of(records.id).leaderEpoch() + 1
                : near.getLast().partitionLeaderEpoch();
        return bit / Byte.SIZE != EPOCH_LOW_BYTE || epoch < lowest || epoch > highest;
    }

    /** The number of other voters that have all committed metadata. */
    private long otherHolders(SimulatedHost host) {
        cluster.metadata().compareLogs();
        return cluster.hosts().stream()
                .filter(other -> other != host
                        && other.id <= ClusterPlan.VOTERS
                        && cluster.metadata().isStoredOn(other))
                .count();
    }

    /** Empties the disk and repeats the founding command, unless that destroys the last copy of the metadata. */
    void empty(SimulatedHost host) {
        if (otherHolders(host) > 0) {
            backups.remove(host);
            harm(host, cluster.checks().withKeyed(), "an empty disk", () -> {
                host.files().in(StoredFiles.ROOT).forEach(host.files()::delete);
                host.loseVotes();
                cluster.excuses().noteStep("format");
                host.format();
            });
        }
    }

    /** Takes a snapshot of the disk. The node may be running. */
    void backUp(SimulatedHost host) {
        cluster.log().trace("node " + host.id + " is backed up");
        Map<Path, byte[]> backup = new TreeMap<>();
        host.files()
                .below(StoredFiles.ROOT)
                .forEach(file -> backup.put(file, host.files().copyOf(file)));
        backups.put(host, backup);
    }

    /** Leaves the logs as a second pass of rsync without {@code --delete} does, if the snapshot was the first. */
    void addOldFiles(SimulatedHost host) {
        Map<Path, byte[]> backup = backups.getOrDefault(host, Map.of());
        StoredFiles files = host.files();
        harm(host, cluster.checks().withKeyed(), "old files beside the new ones", () -> {
            List<Path> logs = logsInBoth(host, backup);
            backup.forEach((file, bytes) -> {
                if (logs.contains(file.getParent())
                        && !files.in(file.getParent()).contains(file)) {
                    files.write(file, bytes);
                }
            });
        });
    }

    /** The directories of the partitions that both the disk and the snapshot have. Kafka has no defence against a mix. */
    private List<Path> logsInBoth(SimulatedHost host, Map<Path, byte[]> backup) {
        return host.files()
                .below(StoredFiles.ROOT)
                .filter(file -> file.endsWith("partition.metadata")
                        && !cluster.plan().passesForKafka(host.id)
                        && !file.startsWith(cluster.plan().metadataLog())
                        && Arrays.equals(backup.get(file), host.files().copyOf(file)))
                .map(Path::getParent)
                .toList();
    }

    /** Puts the last snapshot back, in place of the present logs or over them. */
    void restore(SimulatedHost host) {
        restore(host, random.nextBoolean());
    }

    /**
     * Puts the last snapshot back, after a reboot. Raft cannot tell that a voter has gone back in time. So the operator
     * follows docs/recovery.md#a-volume-is-rolled-back, unless the other voters have all metadata and no vote is under
     * way. The last copy of the metadata stays.
     *
     * @param keepsNewFiles true if the logs keep the files that the snapshot lacks
     */
    void restore(SimulatedHost host, boolean keepsNewFiles) {
        Map<Path, byte[]> backup = backups.remove(host);
        if (backup == null) {
            return;
        }
        boolean isWhole = otherHolders(host) > 0;
        boolean isHarmless = host.id > ClusterPlan.VOTERS
                || (cluster.plan().pace() == Pace.USUAL && otherHolders(host) == ClusterPlan.VOTERS - 1);
        Predicate<Path> goesBack =
                path -> isWhole || !path.startsWith(cluster.plan().metadataLog());
        host.losePower();
        StoredFiles files = host.files();
        String what = (isWhole ? "an old disk" : "old logs") + (keepsNewFiles ? " over the new logs" : "");
        harm(host, cluster.checks().withKeyed(), what, () -> {
            List<Path> kept = keepsNewFiles ? logsInBoth(host, backup) : List.of();
            files.in(StoredFiles.ROOT).stream()
                    .flatMap(dir -> files.in(dir).stream())
                    .filter(path -> goesBack.test(path) && !kept.contains(path))
                    .forEach(files::delete);
            if (keepsNewFiles) {
                cluster.checks().withKeyed().forEach(records -> records.spoil(host));
            }
            backup.keySet().stream().filter(goesBack).forEach(file -> files.write(file, backup.get(file)));
            if (isWhole && !isHarmless) {
                host.loseVotes();
                cluster.excuses().noteStep("repair rolled-back");
                files.in(StoredFiles.ROOT).forEach(files::markRolledBack);
            }
        });
    }
}
