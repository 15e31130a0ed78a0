package io.ottla.broker.node.simulation;

import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.controller.raft.OtherHistoryException;
import io.ottla.storage.disk.sim.Platform;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.journal.JournalFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The computer of one node: its disk, its ports, and at times a process. */
final class SimulatedHost {
    /** The message of the exceptions that a failed data folder throws. */
    static final String DISK_FAILED = "the simulated disk has failed";

    static final int VOLUME_BYTES = 8 << 20;

    final int id;
    final SimulatedPort brokerPort;
    final SimulatedPort quorumPort;
    final HostClock clock;
    final FileLimit fileLimit;
    private final SimulatedCluster cluster;

    /** In the order of their failures. */
    private final Set<Path> failedDirs = new LinkedHashSet<>();

    private SimulatedDisk disk;
    private Optional<SimulatedProcess> process = Optional.empty();

    /** The process that a power failure has ended. Its peers learn of that when the computer is back. */
    private Optional<SimulatedProcess> vanished = Optional.empty();

    /**
     * The disk as a power failure has left it, which the next start gets. The checks read only segments, so until then
     * {@link #disk} is a copy whose journals are applied.
     */
    private Optional<SimulatedDisk> unapplied = Optional.empty();

    private String addedSettings = "";
    private boolean isGone;
    private boolean hasLostVotes;
    private Runnable afterPowerFailure = () -> {};

    SimulatedHost(int id, SimulatedCluster cluster) {
        this.id = id;
        this.cluster = cluster;
        this.clock = new HostClock(cluster.network());
        this.fileLimit = new FileLimit(this, cluster);
        this.brokerPort = new SimulatedPort(id);
        this.quorumPort = new SimulatedPort(-id);
        long seed = cluster.random().nextLong();
        this.disk = cluster.plan().ignoresCase(id) ? diskWithoutCase(seed) : SimulatedBroker.emptyDisk(seed);
        format();
    }

    private static SimulatedDisk diskWithoutCase(long seed) {
        SimulatedDisk disk = new SimulatedDisk(seed, seed % 2 == 0 ? Platform.WINDOWS : Platform.MACOS);
        try {
            disk.createFolders(Path.of("/data"));
            disk.forceDirectory(Path.of("/"));
        } catch (IOException refused) {
            throw new UncheckedIOException(refused);
        }
        return disk;
    }

    /** Runs the command that has founded the cluster. It leaves out folders that are formatted. */
    void format() {
        cluster.plan().format(id, disk, cluster.random(), cluster.network().nowMs());
    }

    /** Gives the next starts a line that overrides the plan, in place of an earlier one. */
    void addToSettings(String line) {
        cluster.log().trace("node " + id + " gets the setting '" + line + "'");
        addedSettings = line;
    }

    boolean hasAddedSettings() {
        return !addedSettings.isEmpty();
    }

    NodeConfig settings() {
        return cluster.plan().settings(id, addedSettings);
    }

    SimulatedDisk disk() {
        return disk;
    }

    StoredFiles files() {
        return new StoredFiles(disk);
    }

    Optional<SimulatedProcess> process() {
        return process;
    }

    /** Starts the node, unless it is running or gone. One that has lost a folder to a failed fsync is restarted. */
    void start() {
        if (new FailedSyncs(cluster).needsRestart(this)) {
            kill();
        }
        if (process.isEmpty() && !isGone) {
            cluster.log().trace("node " + id + " starts");
            cluster.elections().noteFault();
            vanished.ifPresent(SimulatedProcess::resetConnections);
            vanished = Optional.empty();
            takeBackUnapplied();
            disk.setVolumeSize(VOLUME_BYTES);
            disk.inject(this::strike);
            disk.refuseFilesWhile(fileLimit::refusesFile);
            process = Optional.of(new SimulatedProcess(this, cluster));
        }
    }

    private Optional<IOException> strike(SimulatedDisk.Operation operation, Path path) {
        if (!process.orElseThrow().isWorking()) {
            return Optional.empty();
        }
        switch (operation) {
            case WRITE, FORCE, READ -> process.get().threads().calls(operation, path);
            case DELETE, RENAME, TRUNCATE -> cluster.checks().mayRemove(path);
            case CREATE -> {}
        }
        return hasFailedDir() && failedDirs.stream().anyMatch(path::startsWith)
                ? Optional.of(new IOException(DISK_FAILED))
                : Optional.empty();
    }

    /** Makes a data folder fail until the node's next start. */
    void failDir(Path dir) {
        cluster.log().trace("node " + id + " loses " + dir);
        failedDirs.add(dir);
    }

    /** Lets the failed folders work again. A running node keeps them offline. */
    void endDirFailures() {
        failedDirs.clear();
    }

    boolean hasFailedDir() {
        return !failedDirs.isEmpty();
    }

    /** Notes that the process has ended by itself. Only a full or failed disk is a reason for a fatal error. */
    void exited(Optional<Throwable> fatal) {
        boolean haveMostForgotten =
                2 * cluster.hosts().stream().filter(host -> host.hasLostVotes).count() > ClusterPlan.VOTERS;
        if (haveMostForgotten
                && Stream.iterate(fatal.orElse(null), Objects::nonNull, Throwable::getCause)
                        .anyMatch(OtherHistoryException.class::isInstance)) {
            cluster.excuses().use(Excuse.LOST_CONTROLLERS, "node " + id);
        } else {
            fatal.ifPresent(cause -> cluster.log().fatal(this, cause));
        }
        kill();
    }

    /** Notes that the node's metadata log was emptied or rolled back. */
    void loseVotes() {
        hasLostVotes = id <= ClusterPlan.VOTERS;
    }

    void kill() {
        process.ifPresent(running -> {
            end(running);
            running.resetConnections();
        });
    }

    /** Ends the process without a word to its peers. The disk keeps what was forced, and a random part of the rest. */
    void losePower() {
        if (cluster.checks().keepsPower(this)) {
            kill();
        } else {
            losePower(Harm.POWER_FAILURE, files -> {});
        }
    }

    /** @param damage changes the files before the journals are applied */
    void losePower(Consumer<StoredFiles> damage) {
        losePower(Harm.DAMAGE, damage);
    }

    private void losePower(Harm harm, Consumer<StoredFiles> damage) {
        process.ifPresent(running -> {
            end(running);
            vanished = Optional.of(running);
        });
        brokerPort.fallSilent();
        quorumPort.fallSilent();
        cluster.checks().sparedSegments(this).forEach(files()::writeBack);
        cluster.checks().countLosses(this, harm, "a power failure", () -> {
            takeBackUnapplied();
            SimulatedDisk left = disk.afterPowerLoss();
            disk = left;
            damage.accept(files());
            if (!journalFiles().isEmpty()) {
                disk = left.afterKill();
                applyJournals();
                unapplied = Optional.of(left);
            }
        });
        afterPowerFailure.run();
    }

    private void takeBackUnapplied() {
        disk = unapplied.map(SimulatedDisk::afterKill).orElse(disk);
        unapplied = Optional.empty();
    }

    ClusterPlan plan() {
        return cluster.plan();
    }

    List<Path> journalFiles() {
        return cluster.plan().logDirs().stream()
                .flatMap(dir -> files().in(dir.resolve(JournalFolder.NAME)).stream())
                .toList();
    }

    /** Does the first step of a start, which would otherwise undo a fault in a segment. */
    void applyJournals() {
        if (process.isEmpty()) {
            unapplied = Optional.empty();
            cluster.plan().logDirs().forEach(files()::applyJournal);
        }
    }

    void afterEachPowerFailure(Runnable step) {
        afterPowerFailure = step;
    }

    private void end(SimulatedProcess running) {
        cluster.log().trace("node " + id + " ends");
        cluster.elections().noteFault();
        cluster.log().comesFrom(running);
        disk = disk.afterKill();
        running.threads().kill();
        process = Optional.empty();
        failedDirs.forEach(
                dir -> RepairedDir.removeDoubles(disk, dir, cluster.plan().logDirs()));
        failedDirs.clear();
    }

    /** From now on, the node does not start again. */
    void neverReturn() {
        isGone = true;
    }

    void returnAfterAll() {
        isGone = false;
    }

    boolean isGone() {
        return isGone;
    }

    void heal() {
        clock.setOffBy(0);
        fileLimit.spendFor(0);
        disk.limitSpace(Long.MAX_VALUE);
        disk.crashIn(Long.MAX_VALUE);
        disk.writeback().heal();
        process.ifPresent(SimulatedProcess::heal);
    }
}
