package io.ottla.broker.data.share.flight;

import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.image.FeaturesImage;
import io.ottla.storage.Backoff;

/**
 * The settings of a share group that govern its records in flight.
 *
 * @param recordLocksMax the size of the window, which the rest of one batch may exceed
 * @param keepsOrder true if a record waits until the earlier ones with its key are finished
 * @param lookahead its limits count only if the group keeps order
 */
public record ShareLimits(
        int lockDurationMs,
        int deliveryCountLimit,
        int recordLocksMax,
        boolean allowsRenewal,
        boolean hasDeadLetters,
        Backoff backoff,
        boolean keepsOrder,
        Lookahead lookahead) {

    /**
     * @param group the group's values in force
     * @param snapshotBytesMax the size up to which the coordinator can write a whole state
     */
    public static ShareLimits of(ConfigValues group, FeaturesImage features, int snapshotBytesMax) {
        int recordLocksMax = group.intValue("share.partition.max.record.locks");
        boolean namesTopic = !group.optionalText("errors.deadletterqueue.topic.name")
                .orElse("")
                .isEmpty();
        return new ShareLimits(
                group.intValue("share.record.lock.duration.ms"),
                group.intValue("share.delivery.count.limit"),
                recordLocksMax,
                group.booleanValue("share.renew.acknowledge.enable"),
                (namesTopic || group.booleanValue(OttlaConfigKeys.DEAD_LETTERS)) && features.hasDeadLetters(),
                new Backoff(
                        group.intValue(OttlaConfigKeys.RETRY_BACKOFF_MS),
                        group.intValue(OttlaConfigKeys.RETRY_BACKOFF_MAX_MS)),
                group.text(OttlaConfigKeys.SHARE_ORDER).equals("key"),
                Lookahead.within(snapshotBytesMax, recordLocksMax));
    }

    /** True if finished records make room in the window. One record's pauses would otherwise stop its whole partition. */
    boolean passesWaitingRecords() {
        return backoff.firstMs() > 0 && lookahead.recordsMax() > 0;
    }

    /** These limits, for a window that must not grow. With order, the reader of keys sets its size. */
    public ShareLimits withoutRoom() {
        return new ShareLimits(
                lockDurationMs,
                deliveryCountLimit,
                keepsOrder ? recordLocksMax : 0,
                allowsRenewal,
                hasDeadLetters,
                backoff,
                keepsOrder,
                Lookahead.NONE);
    }
}
