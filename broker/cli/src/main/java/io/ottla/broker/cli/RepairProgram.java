package io.ottla.broker.cli;

import io.ottla.broker.text.Typos;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.controller.driver.RolledBackVoter;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.PartitionFolder;
import io.ottla.storage.dirs.StoppedFolder;
import io.ottla.storage.dirs.StrayLog;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.disk.RefusalReason;
import io.ottla.storage.log.StorageFailure;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** The command {@code ottla repair}: the steps of a recovery that change the files of a stopped node. */
final class RepairProgram extends Command {

    private static final Option<String> STEP = Option.argument("STEP", String.class, "One of the steps below.");
    private static final Option<List<Path>> FOLDERS =
            Option.argument("FOLDER", Path.class, "The directories to change.").repeated();
    private static final Option<Boolean> ALL_NODES = Option.flag(
            "--all-nodes", "For rolled-back: all nodes of the cluster are rolled back, so leader epochs skip ahead.");
    private static final Option<List<Path>> LOG_DIRS = Option.path(
                    Adoptions.LOG_DIRS, "FOLDER", "For adopt: all log directories of the node, if it has several.")
            .commaSeparated();

    private final Disk disk;
    private final List<String> changes = new ArrayList<>();

    /**
     * The logs to restore or to adopt, by their log directory. Both steps rewrite files that have a line for each log, so
     * a directory's logs are finished together.
     */
    private final Map<Path, Map<TopicPartition, Path>> gathered = new LinkedHashMap<>();

    /** The kinds of folders that a step works on. */
    private enum Target {
        DATA_FOLDER("a log directory"),
        LOG("a partition's directory in a log directory"),
        STRAY("a directory named *-stray in a log directory");

        private final String description;

        Target(String description) {
            this.description = description;
        }
    }

    private enum Step {
        ROLLED_BACK(Target.DATA_FOLDER, "Marks log directories as a snapshot or a backup."),
        RESTORED(Target.LOG, "Forgets the damage of partitions whose segments you put back."),
        REINDEX(Target.LOG, "Has the next start rebuild the indexes of partitions."),
        SET_ASIDE(Target.LOG, "Renames the directories of partitions to *-stray."),
        ADOPT(Target.STRAY, "Puts *-stray directories back. Only for a single replica."),
        DISCARD(Target.STRAY, "Deletes *-stray directories and their records. The node may run.");

        private final Target target;
        private final String description;

        Step(Target target, String description) {
            this.target = target;
            this.description = description;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private interface Task {
        /** Returns a line about the change. */
        void run() throws IOException;
    }

    private interface Change {
        /** Returns a line about the change. */
        void make(StoppedFolder stopped) throws IOException;
    }

    RepairProgram(PrintStream out, PrintStream err) {
        this(out, err, FileDisk.forThisSystem());
    }

    RepairProgram(PrintStream out, PrintStream err, Disk disk) {
        super(out, err);
        this.disk = disk;
    }

    @Override
    Usage usage(String name) {
        return new Usage("Changes the files of a stopped node for a recovery. Run it as the node's user.")
                .layout(help -> help.footerHeading("%nSteps:%n"))
                .footer(Arrays.stream(Step.values())
                        .map(step -> "  %-13s%s".formatted(step.word(), step.description))
                        .toArray(String[]::new))
                .with(STEP.required(), FOLDERS.required(), ALL_NODES, LOG_DIRS);
    }

    @Override
    int execute(Arguments parsed) throws IOException {
        Step step = step(parsed);
        Set<Path> folders = new LinkedHashSet<>();
        for (Path path : parsed.all(FOLDERS)) {
            Path folder = absolute(path);
            if (!is(step.target, folder)) {
                return fail(
                        ExitCode.WRONG_USE, folder + " is not " + step.target.description + "; nothing was changed");
            }
            folders.add(folder);
        }
        Adoptions adoptions = new Adoptions(disk, parsed.all(LOG_DIRS));
        Map<Path, Task> tasks = new LinkedHashMap<>();
        for (Path folder : folders) {
            try {
                tasks.put(folder, prepare(step, folder, parsed.has(ALL_NODES), adoptions));
            } catch (IOException refused) {
                return fail(
                        ExitCode.FAILED,
                        "cannot " + step.word() + " " + folder + ": " + RefusalReason.of(refused)
                                + ". Nothing was changed");
            }
        }
        gathered.forEach((data, logs) -> tasks.put(data, whileStopped(data, stopped -> finish(step, stopped, logs))));
        int exitCode = runAll(tasks);
        output.json(() -> new JsonObject().putTexts("changes", changes));
        return exitCode;
    }

    private int runAll(Map<Path, Task> tasks) {
        for (Path folder : tasks.keySet()) {
            try {
                tasks.get(folder).run();
            } catch (IOException refused) {
                return fail(ExitCode.FAILED, "cannot change " + folder + ": " + RefusalReason.of(refused));
            } catch (StorageFailure refused) {
                return fail(ExitCode.FAILED, refused.getMessage());
            }
        }
        return ExitCode.OK;
    }

    private void tell(String change) {
        changes.add(change);
        output.text(List.of(change));
    }

    /** Keeps the names of links, but follows one before {@code ..}, as the kernel does. */
    private static Path absolute(Path given) throws IOException {
        Path path = given.toAbsolutePath().getRoot();
        for (Path name : given.toAbsolutePath()) {
            boolean leavesLink = name.toString().equals("..") && Files.isSymbolicLink(path);
            path = (leavesLink ? path.toRealPath() : path).resolve(name).normalize();
        }
        return path;
    }

    private static Step step(Arguments parsed) {
        String word = parsed.get(STEP);
        Step step = Arrays.stream(Step.values())
                .filter(one -> one.word().equals(word))
                .findFirst()
                .orElseThrow(() -> parsed.wrongUse("there is no step '" + word + "'"
                        + Typos.suggestion(word, Arrays.stream(Step.values()).map(Step::word))));
        parsed.require(step == Step.ROLLED_BACK || !parsed.has(ALL_NODES), ALL_NODES + " is only for rolled-back");
        parsed.require(step == Step.ADOPT || !parsed.has(LOG_DIRS), LOG_DIRS + " is only for adopt");
        return step;
    }

    private boolean is(Target target, Path folder) throws IOException {
        return switch (target) {
            case DATA_FOLDER -> StoppedFolder.isDataFolder(disk, folder);
            case LOG -> isLog(folder, PartitionFolder.State.CURRENT);
            case STRAY -> isLog(folder, PartitionFolder.State.STRAY);
        };
    }

    private boolean isLog(Path folder, PartitionFolder.State state) throws IOException {
        return named(folder).filter(name -> name.state() == state).isPresent()
                && disk.stat(folder).kind() == Disk.Kind.FOLDER
                && StoppedFolder.isDataFolder(disk, folder.getParent());
    }

    /** Leaves out names such as {@code orders-01}, which stand for another folder's partition. */
    private static Optional<PartitionFolder> named(Path folder) {
        String name = String.valueOf(folder.getFileName());
        return PartitionFolder.parse(name).filter(one -> name.startsWith(PartitionFolder.nameOf(one.partition())));
    }

    private static TopicPartition partitionOf(Path folder) {
        return named(folder).orElseThrow().partition();
    }

    /** Checks a step, and changes nothing yet. */
    private Task prepare(Step step, Path folder, boolean isOfAllNodes, Adoptions adoptions) throws IOException {
        Path data = folder.getParent();
        return switch (step) {
            case ROLLED_BACK ->
                whileStopped(folder, stopped -> {
                    stopped.distrust();
                    boolean waits = RolledBackVoter.forgetElection(disk, folder);
                    if (isOfAllNodes) {
                        RolledBackVoter.noteLostDecisions(disk, folder);
                    }
                    tell("Marked " + folder + " as an old copy"
                            + (waits ? ". A controller there hears the others before it votes" : ""));
                });
            case RESTORED -> {
                gather(folder);
                yield whileStopped(data, stopped -> {});
            }
            case REINDEX ->
                whileStopped(data, stopped -> {
                    stopped.dropIndexes(partitionOf(folder));
                    tell("The next start rebuilds the indexes of " + folder);
                });
            case SET_ASIDE -> whileStopped(data, stopped -> setAside(stopped, partitionOf(folder)));
            case ADOPT -> adoption(new StrayLog(disk, folder), adoptions);
            case DISCARD -> deletion(new StrayLog(disk, folder));
        };
    }

    private Task deletion(StrayLog stray) throws IOException {
        if (stray.hasFilesOfReversal()) {
            throw new IOException("it has records that 'ottla mirror reverse' saved, and this may be their only copy."
                    + " Print them with 'ottla salvage --records', and delete them with 'ottla salvage --delete'");
        }
        return () -> {
            stray.delete();
            tell("Deleted " + stray.folder());
        };
    }

    private Task whileStopped(Path data, Change change) {
        return () -> {
            try (StoppedFolder stopped = StoppedFolder.lock(disk, data)
                    .orElseThrow(() -> new IOException("a node uses " + data + "; stop it first"))) {
                change.make(stopped);
            }
        };
    }

    private void setAside(StoppedFolder stopped, TopicPartition partition) throws IOException {
        UUID id = UUID.randomUUID();
        Path stray = stopped.setAside(partition, new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits()));
        tell("Renamed " + stopped.folderOf(partition) + " to " + stray);
    }

    private Task adoption(StrayLog stray, Adoptions adoptions) throws IOException {
        if (stray.isBlank()) {
            // An adoption leaves such a log behind. The same command with a wildcard must not bring it back.
            return () -> tell("Left " + stray.folder() + ", which has no records");
        }
        TopicPartition partition = partitionOf(stray.folder());
        Adoptions.Plan plan = adoptions.plan(stray, partition);
        gather(stray.folder());
        Task preparation = whileStopped(stray.folder().getParent(), stopped -> {
            stopped.limitEpochs(stray, plan.leaderEpochMax());
            if (!plan.keepsTopicId()) {
                stray.forgetTopic();
            }
        });
        return () -> {
            for (Path holder : plan.holders()) {
                whileStopped(holder, stopped -> setAside(stopped, partition)).run();
            }
            preparation.run();
        };
    }

    private void gather(Path log) {
        gathered.computeIfAbsent(log.getParent(), unused -> new LinkedHashMap<>())
                .put(partitionOf(log), log);
    }

    private void finish(Step step, StoppedFolder stopped, Map<TopicPartition, Path> logs) throws IOException {
        if (step == Step.RESTORED) {
            Set<TopicPartition> damaged = stopped.forgetDamage(logs.keySet());
            logs.forEach((partition, log) ->
                    tell((damaged.contains(partition) ? "Forgot the damage of " : "No damage is noted for ") + log));
            return;
        }
        stopped.forgetOffsets(logs.keySet());
        for (var log : logs.entrySet()) {
            stopped.adopt(log.getValue(), log.getKey());
            tell("Renamed " + log.getValue() + " to " + stopped.folderOf(log.getKey()));
        }
    }
}
