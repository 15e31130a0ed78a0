package io.ottla.controller.driver;

import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.image.OffsetAndEpoch;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The paths of the controller's files. Immutable.
 *
 * <pre>
 *   (data folder)/
 *     bootstrap.checkpoint                          the first records of a new cluster
 *     __cluster_metadata-0/
 *       00000000000000000000.log, .index, ...       the log
 *       00000000000000000148-0000000002.checkpoint  a snapshot: end offset, epoch
 *       quorum-state                                the last election
 *       committed-offset                            the log's end offset at its last sync, to notice lost records
 *       high-watermark                              a voter's last high watermark, to keep committed records
 *       catching-up                                 this controller may have forgotten votes and records
 *       had-vote                                    keeps a removed voter from adding itself again
 *       partition.metadata                          the topic's id
 * </pre>
 *
 * @param dataFolder an entry of {@code log.dirs}
 */
record MetadataFolder(Path dataFolder) {
    static final String UNFINISHED_SUFFIX = ".checkpoint.part";

    private static final int OFFSET_DIGITS = 20;
    private static final int EPOCH_DIGITS = 10;
    private static final Pattern SNAPSHOT_NAME = Pattern.compile("(\\d{20})-(\\d{10})\\.checkpoint");

    Path log() {
        return dataFolder.resolve(TopicNames.METADATA_LOG + "-0");
    }

    Path bootstrap() {
        return dataFolder.resolve("bootstrap.checkpoint");
    }

    Path quorumState() {
        return log().resolve("quorum-state");
    }

    Path committedOffset() {
        return log().resolve("committed-offset");
    }

    Path highWatermark() {
        return log().resolve("high-watermark");
    }

    Path catchingUp() {
        return log().resolve("catching-up");
    }

    Path hadVote() {
        return log().resolve("had-vote");
    }

    Path partitionMetadata() {
        return log().resolve("partition.metadata");
    }

    /** @param id the offset after the snapshot's last record, and that record's epoch */
    Path snapshot(OffsetAndEpoch id) {
        return log().resolve(nameOf(id) + ".checkpoint");
    }

    Path unfinishedSnapshot(OffsetAndEpoch id) {
        return log().resolve(nameOf(id) + UNFINISHED_SUFFIX);
    }

    /** Avoids String.format, whose digits depend on the locale. */
    private static String nameOf(OffsetAndEpoch id) {
        return padded(id.offset(), OFFSET_DIGITS) + "-" + padded(id.epoch(), EPOCH_DIGITS);
    }

    private static String padded(long number, int digits) {
        String text = Long.toString(number);
        return "0".repeat(Math.max(0, digits - text.length())) + text;
    }

    /** The id of the snapshot with this file name; empty for other files. */
    static Optional<OffsetAndEpoch> snapshotOf(String fileName) {
        Matcher matcher = SNAPSHOT_NAME.matcher(fileName);
        return matcher.matches()
                ? Optional.of(new OffsetAndEpoch(Long.parseLong(matcher.group(1)), Integer.parseInt(matcher.group(2))))
                : Optional.empty();
    }
}
