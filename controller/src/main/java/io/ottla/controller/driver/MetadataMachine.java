package io.ottla.controller.driver;

import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.DecisionRules;
import io.ottla.controller.decide.Policy;
import io.ottla.controller.decide.SessionChange;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.record.MetadataBatches;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides commands, appends their records to the log and applies them to the cluster's image. Owned by the controller's
 * thread.
 *
 * <p>A command is decided on an image with all earlier records, even if they are not on disk yet. Other threads see
 * only committed records.
 */
final class MetadataMachine {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataMachine.class);

    private final MetadataLog log;
    private final Quorum quorum;
    private final BrokerSessions sessions;
    private final ImageBuilder builder;
    private final DecisionRules rules;
    private final RandomGenerator random;
    private final int batchBytesMax;
    private long lastAppendMs;
    private long applied;

    /** @param batchBytesMax the largest batch that the log accepts */
    MetadataMachine(
            MetadataLog log,
            Quorum quorum,
            BrokerSessions sessions,
            ImageBuilder builder,
            Deciding deciding,
            int batchBytesMax) {
        this.log = log;
        this.quorum = quorum;
        this.sessions = sessions;
        this.builder = builder;
        this.rules = deciding.rules();
        this.random = deciding.random();
        this.batchBytesMax = Math.min(batchBytesMax, MetadataBatches.BATCH_BYTES_MAX);
    }

    /** The rules that decisions follow, and the source of their random choices. */
    record Deciding(DecisionRules rules, RandomGenerator random) {}

    /** Decides {@code pending}, stages the resulting records and applies them to the image. */
    void execute(PendingCommand<?> pending, long nowMs) {
        rules.budget().charging(pending.sentBy(), builder::image, () -> decideAndApply(pending, nowMs));
    }

    DecisionInput input(long nowMs) {
        return new DecisionInput(
                builder.image(), nowMs, log.nextOffset(), quorum.voterFacts(), random, sessions, rules, Policy.NONE);
    }

    private void decideAndApply(PendingCommand<?> pending, long nowMs) {
        if (pending.decide(input(nowMs)) instanceof Decision.Accepted<?> accepted) {
            Optional<ApiError> tooLarge = append(accepted.records(), accepted.atomic(), nowMs);
            if (tooLarge.isPresent()) {
                pending.overrule(tooLarge.get());
                return;
            }
            if (accepted.kraftVersion().isPresent()) {
                quorum.raiseKraftVersion(accepted.kraftVersion().get(), nowMs);
                markApplied(nowMs);
            }
            for (SessionChange change : accepted.sessions()) {
                sessions.apply(change, log.nextOffset() - 1, nowMs);
            }
        }
    }

    private Optional<ApiError> append(List<VersionedRecord> records, boolean atomic, long nowMs) {
        if (records.isEmpty()) {
            return Optional.empty();
        }
        List<ByteBuffer> batches;
        try {
            batches = atomic ? List.of(MetadataBatches.atomic(records, nowMs)) : MetadataBatches.split(records, nowMs);
        } catch (RuntimeException e) {
            // This is a bug in the decision. Only this command fails.
            LOG.error("Cannot encode the records of a decision, so its command is refused", e);
            return Optional.of(new ApiError(
                    ErrorCode.UNKNOWN_SERVER_ERROR,
                    "The controller cannot encode its decision. The error is in the controller's log."));
        }
        for (ByteBuffer batch : batches) {
            if (batch.remaining() > batchBytesMax) {
                return Optional.of(new ApiError(
                        ErrorCode.RECORD_LIST_TOO_LARGE,
                        "The metadata records take " + batch.remaining() + " bytes, and a batch may have at most "
                                + batchBytesMax + "."));
            }
        }
        for (ByteBuffer batch : batches) {
            log.stage(batch, quorum.epoch(), nowMs);
        }
        for (VersionedRecord record : records) {
            applied += record.message() instanceof RemoveTopicRecord removal
                    ? builder.image()
                            .topics()
                            .topic(removal.topicId())
                            .partitions()
                            .size()
                    : 1;
            builder.apply(record.message());
        }
        markApplied(nowMs);
        return Optional.empty();
    }

    /** Sets the image's offset to that of the last staged record. */
    void markApplied(long nowMs) {
        builder.setApplied(new OffsetAndEpoch(log.nextOffset() - 1, quorum.epoch()));
        lastAppendMs = nowMs;
    }

    /** Tells if the staged records must be written to disk before the next command is decided. */
    boolean isFull() {
        return log.stagedBytes() >= MetadataBatches.BATCH_BYTES_MAX;
    }

    /** The number of records so far. The deletion of a topic counts once for each partition. */
    long applied() {
        return applied;
    }

    ImageBuilder builder() {
        return builder;
    }

    ClusterImage image() {
        return builder.image();
    }

    /**
     * Moves the time of the last append back to {@code nowMs}, if the clock was set back. Without this, the next
     * NoOpRecord would come too late.
     */
    void adjustTo(long nowMs) {
        lastAppendMs = Math.min(lastAppendMs, nowMs);
    }

    /** The time of the last append, in milliseconds since 1970. An idle log gets a NoOpRecord some time later. */
    long lastAppendMs() {
        return lastAppendMs;
    }
}
