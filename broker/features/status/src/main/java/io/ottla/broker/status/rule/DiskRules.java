package io.ottla.broker.status.rule;

import static io.ottla.broker.text.Words.some;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.Work;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Broker;
import io.ottla.broker.status.ClusterState.Folder;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Subject;
import io.ottla.broker.text.Words;
import io.ottla.storage.log.SpaceReserve;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules for the data folders of one broker. Replicas that it has set aside count in the finding of their cause. */
record DiskRules(Broker broker) {
    private static final int FREE_PERCENT_MIN = 10;

    // As in the alert for a volume that fills. With more room, retention usually sets in first.
    private static final int FORECAST_FREE_PERCENT = 40;
    private static final Duration FORECAST_NOTICE = Duration.ofDays(1);

    private static final String MAKE_ROOM =
            "Enlarge the volume, delete topics, or lower their retention.ms or retention.bytes."
                    + " Compacted topics ignore both. A full disk compacts them, if min.compaction.lag.ms allows it"
                    + " and the latest values of a segment fit into the free space.";

    static List<Finding> apply(ClusterState state) {
        return state.brokers().stream()
                .map(DiskRules::new)
                .flatMap(DiskRules::findings)
                .toList();
    }

    private Stream<Finding> findings() {
        return Stream.concat(broker.folders().stream().map(this::ofFolder), Stream.of(slow(), fullSomewhere()))
                .flatMap(Optional::stream);
    }

    private Finding of(Kind kind, String sentence) {
        return Finding.of(kind, Subject.ofNode(broker.id()), sentence);
    }

    private String place(String path) {
        return path + " on broker " + broker.id();
    }

    private Optional<Finding> ofFolder(Folder folder) {
        if (!folder.isOnline()) {
            return Optional.of(
                    of(Kind.FOLDER_OFFLINE, "The log directory " + place(folder.path()) + " is offline")
                            .because("A read or write has failed there, or the directory was removed or unmounted. The"
                                    + " broker's log says which.")
                            .remedy(
                                    "Mount, repair or replace the disk, and restart the broker. A thin volume needs room in its store."));
        }
        if (!folder.hasSize()) {
            return Optional.empty();
        }
        String disk = "The disk of " + place(folder.path());
        if (isFull(folder)) {
            return Optional.of(needsRoom(of(Kind.DISK_FULL, disk + " is full"), folder, aside(Sign.Type.REPLICA_FULL)));
        }
        OptionalLong fullInMs = broker.fullInMs(folder);
        boolean isFullSoon = fullInMs.orElse(Long.MAX_VALUE) < FORECAST_NOTICE.toMillis();
        if (folder.freePercent() >= (isFullSoon ? FORECAST_FREE_PERCENT : FREE_PERCENT_MIN)) {
            return Optional.empty();
        }
        String sentence = disk + " has " + folder.freePercent() + " % left"
                + (fullInMs.isEmpty() ? "" : ", and is full in about " + Words.span(fullInMs.getAsLong()));
        return Optional.of(needsRoom(of(Kind.DISK_FILLS, sentence), folder, ""));
    }

    /** For a broker whose folders are unknown. */
    private Optional<Finding> fullSomewhere() {
        return Optional.of(aside(Sign.Type.REPLICA_FULL))
                .filter(aside -> !aside.isEmpty() && broker.folders().stream().noneMatch(Folder::hasSize))
                .map(aside -> of(Kind.DISK_FULL, "A disk of broker " + broker.id() + " is full")
                        .because("Only the reserve is left." + aside)
                        .remedy(MAKE_ROOM));
    }

    /** A broker refuses records until a quarter more than its reserve is free. Only the sign shows a larger reserve. */
    private boolean isFull(Folder folder) {
        return folder.usableBytes() < SpaceReserve.DEFAULT.bytesOf(folder.totalBytes()) * 5 / 4
                || (broker.shows(Sign.Type.REPLICA_FULL) && folder.equals(fullest()));
    }

    private Folder fullest() {
        return broker.folders().stream()
                .filter(Folder::hasSize)
                .min(Comparator.comparingLong(Folder::usableBytes))
                .orElseThrow();
    }

    /** Deleting records helps little where other files take most of the space. */
    private Finding needsRoom(Finding finding, Folder folder, String effect) {
        long otherBytes = folder.totalBytes() - folder.usableBytes() - folder.logBytes();
        if (folder.logBytes() >= 0 && folder.logBytes() < otherBytes) {
            long copyBytes = Math.min(
                    otherBytes,
                    broker.work().stream().mapToLong(Work::bytesBesideLogs).sum());
            if (folder.logBytes() + copyBytes >= otherBytes - copyBytes) {
                return finding.because("Topics fill the volume, with up to " + Words.size(copyBytes)
                                + " of files that the broker keeps while it copies or compacts them." + effect)
                        .remedy("Those files go when the work ends. " + MAKE_ROOM);
            }
            long percent = (long) (100.0 * folder.logBytes() / folder.totalBytes());
            return finding.because("Other files fill the volume: the logs of this log directory take " + percent
                            + " % of it." + effect)
                    .remedy("Remove other files from the volume, or enlarge it. Leave the directory's own files alone."
                            + " Those of a topic that was just deleted go after a minute." + salvage());
        }
        String largest = folder.largestTopic().isEmpty() ? "" : " The largest topic is " + folder.largestTopic() + ".";
        return finding.because((folder.logBytes() < 0 ? "Topics or other files" : "Topics") + " fill the volume."
                        + largest + effect)
                .remedy(MAKE_ROOM);
    }

    private String salvage() {
        return broker.shows(Sign.Type.RECORDS_CUT_OFF) || broker.shows(Sign.Type.RECORDS_REVERSED)
                ? " Records that were truncated count as other files too; 'ottla salvage' lists them."
                : "";
    }

    /** A sentence about the replicas with this sign; empty if there are none. */
    private String aside(Sign.Type type) {
        return signs(type)
                .map(sign -> " The broker has set " + some(sign.amount(), "replica") + " aside.")
                .collect(Collectors.joining());
    }

    private Stream<Sign> signs(Sign.Type type) {
        return broker.signs().stream().filter(sign -> sign.type() == type);
    }

    private Optional<Finding> slow() {
        String paths = signs(Sign.Type.DISK_SLOW).map(Sign::detail).collect(Collectors.joining(", "));
        String aside = aside(Sign.Type.REPLICA_SLOW);
        if (paths.isEmpty() && aside.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                of(Kind.DISK_SLOW, "The disk of " + place(paths.isEmpty() ? "a log directory" : paths) + " is slow")
                        .because(
                                aside.isEmpty()
                                        ? "Clients wait for it: writes take 10 ms or more, flushes 100 ms, or reads a second."
                                        : "Its writes, flushes or reads take seconds, or hang." + aside)
                        .remedy(
                                "Check the device and its load, for example with 'iostat -x 5'. If it stays slow, replace it."
                                        + " The finding ends once the disk is quick again."));
    }
}
