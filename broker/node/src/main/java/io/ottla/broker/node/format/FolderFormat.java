package io.ottla.broker.node.format;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.FormatSettings;
import io.ottla.broker.config.SettingsException;
import io.ottla.controller.decide.Ids;
import io.ottla.controller.driver.FirstSnapshot;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Voter;
import io.ottla.controller.raft.VoterSet;
import io.ottla.storage.dirs.DataFolderException;
import io.ottla.storage.dirs.FoundFolders;
import io.ottla.storage.dirs.MetaProperties;
import io.ottla.storage.dirs.OpenRequest;
import io.ottla.storage.dirs.UnfinishedFormat;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Formats the data folders of one node for a new cluster. For use by one thread. */
public final class FolderFormat {
    private final FormatOptions options;
    private final FormatSettings settings;
    /**
     * The first voters of the controller quorum. Present if the quorum is dynamic, and the node is a controller or the
     * command names voters. An empty set means that the node learns the voters from other nodes.
     */
    private final Optional<VoterSet> voters;

    private final FirstLevels levels;
    private final RandomGenerator random;

    /**
     * Reads the settings, and checks them together with the options.
     *
     * @param random draws the ids of folders
     * @throws SettingsException when the settings or the options are wrong
     */
    public FolderFormat(FormatOptions options, RandomGenerator random) {
        this(options, FormatSettings.read(options.config()), random);
    }

    /** Checks settings that were read already, together with the options. */
    public FolderFormat(FormatOptions options, FormatSettings settings, RandomGenerator random) {
        this.options = options;
        this.random = random;
        this.settings = settings;
        if (!settings.hasNodeId() && !(options.voters() instanceof FirstVoters.ThisNode)) {
            throw new SettingsException(
                    options.config() + " does not set node.id, and each node of a cluster needs its own");
        }
        this.voters = settings.hasStaticVoters() ? withoutVoters() : voters();
        this.levels = FirstLevels.choose(options.release(), options.features(), !settings.hasStaticVoters());
        if (!options.users().isEmpty() && !levels.release().version().hasScram()) {
            throw new SettingsException("--add-scram needs a later release than " + levels.release());
        }
    }

    /** Warnings about the file with the settings, one line each. */
    public List<String> warnings() {
        return settings.warnings();
    }

    /** If {@code controller.quorum.voters} names the voters, no option may name them. */
    private Optional<VoterSet> withoutVoters() {
        return switch (options.voters()) {
            case FirstVoters.BySettings none -> Optional.empty();
            case FirstVoters.Unknown none -> Optional.empty();
            case FirstVoters.ThisNode one -> throw namedTwice("--standalone");
            case FirstVoters.Listed several -> throw namedTwice("--initial-controllers");
        };
    }

    private SettingsException namedTwice(String option) {
        return new SettingsException(option + " and controller.quorum.voters exclude each other; remove that key from "
                + options.config() + ", or leave out the option");
    }

    private Optional<VoterSet> voters() {
        return switch (options.voters()) {
            case FirstVoters.BySettings none -> {
                if (settings.isController()) {
                    throw new SettingsException("give --standalone for a single controller, --initial-controllers for"
                            + " several, or --no-initial-controllers for one that joins others");
                }
                yield Optional.empty();
            }
            case FirstVoters.Unknown none -> Optional.of(VoterSet.EMPTY);
            case FirstVoters.ThisNode one -> {
                if (!settings.isController()) {
                    throw new SettingsException("--standalone is for a controller, but process.roles in "
                            + options.config() + " does not have that role");
                }
                yield Optional.of(new VoterSet(
                        List.of(voter(settings.nodeId(), Ids.random(random), settings.controllerAddress()))));
            }
            case FirstVoters.Listed several ->
                Optional.of(new VoterSet(several.controllers().stream()
                        .map(each -> voter(each.nodeId(), each.directoryId(), each.address()))
                        .toList()));
        };
    }

    private Voter voter(int nodeId, Uuid directoryId, Endpoint address) {
        return FirstSnapshot.voter(
                new ReplicaKey(nodeId, directoryId),
                new Voter.Endpoint(settings.controllerListener(), address.host(), address.port()));
    }

    /**
     * Formats the folders that belong to no cluster yet, and passes a line about each to {@code report}.
     *
     * @return the folders that were formatted now
     * @throws DataFolderException when a folder belongs to another node or cluster, or cannot be used. A folder that is
     *     formatted already is also an error, unless the options ignore such folders
     */
    public List<Path> run(Disk disk, long nowMs, Consumer<String> report) throws DataFolderException, IOException {
        OpenRequest request = new OpenRequest(
                settings.logDirs(),
                settings.metadataLogDir(),
                settings.nodeId(),
                Optional.of(options.clusterId()),
                options.clusterId(),
                () -> Ids.random(random));
        try (FoundFolders found = FoundFolders.find(disk, request)) {
            List<Path> unformatted = found.unformatted();
            Optional<Path> formatted = found.formatted().keySet().stream().findFirst();
            if (formatted.isPresent() && !options.ignoreFormatted()) {
                throw new DataFolderException("The log directory " + formatted.get()
                        + " is formatted already; give --ignore-formatted to format only the others");
            }
            for (Path folder : unformatted) {
                format(disk, folder, nowMs);
                report.accept("Formatted " + folder + " for node " + settings.nodeId() + " of cluster "
                        + options.clusterId() + ", metadata.version " + levels.release());
            }
            if (unformatted.isEmpty()) {
                report.accept("All log directories are formatted already");
            }
            return unformatted;
        }
    }

    /** The properties come last, since they make the folder count as formatted. */
    private void format(Disk disk, Path folder, long nowMs) throws IOException {
        UnfinishedFormat.remove(disk, folder);
        boolean forMetadata = folder.equals(settings.metadataLogDir());
        if (forMetadata && settings.isController()) {
            new FirstSnapshot(
                            voters,
                            levels.levels(),
                            options.users().stream().map(FirstUser::toRecord).toList())
                    .write(disk, folder, nowMs);
        }
        Uuid id = forMetadata ? metadataDirectoryId() : Ids.random(random);
        MetaProperties properties = new MetaProperties(options.clusterId(), settings.nodeId(), id);
        AtomicFile.replace(disk, folder.resolve(MetaProperties.FILE_NAME), properties.encode());
    }

    /** Chooses the id of the metadata folder. If this node is a voter, the set of voters already has the id. */
    private Uuid metadataDirectoryId() {
        return voters.stream()
                .flatMap(set -> set.all().stream())
                .map(Voter::key)
                .filter(key -> key.id() == settings.nodeId())
                .map(ReplicaKey::directoryId)
                .findFirst()
                .orElseGet(() -> Ids.random(random));
    }
}
