package io.ottla.broker.tier;

import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.remote.Lineage;
import io.ottla.storage.remote.RemoteListing;
import io.ottla.storage.remote.RemoteSpan;
import java.util.Optional;

/**
 * Records of a log that are in neither of its tiers.
 *
 * @param toOffset excluded
 * @param hint the cause, or where to look for it
 */
record Gap(long fromOffset, long toOffset, String hint) {

    static Optional<Gap> firstIn(PartitionLog log, RemoteListing listing) {
        Lineage lineage = Lineage.of(log);
        long localStartOffset = log.tier().localStartOffset();
        long fromOffset = listing.catalog().coveredUntil(log.logStartOffset(), lineage);
        if (fromOffset >= localStartOffset) {
            return Optional.empty();
        }
        long toOffset = listing.catalog().spansFrom(fromOffset, lineage).stream()
                .mapToLong(RemoteSpan::fromOffset)
                .reduce(localStartOffset, Math::min);
        String hint = listing.faults().isEmpty()
                ? "Check that all brokers share one store, and have the rsm.config.key.prefix of the uploads"
                : listing.faults().getFirst();
        return Optional.of(new Gap(fromOffset, toOffset, hint));
    }

    String describe() {
        return "the offsets from " + fromOffset + " to " + (toOffset - 1) + " are missing. " + hint;
    }

    /** Advises to give the records up only if each other replica has said that it lacks them. */
    String describe(CopySearch.Result others) {
        if (others.holder().isPresent()) {
            return describe() + ". Broker " + others.holder().getAsInt() + " has them, so the lead moves on";
        }
        if (!others.doubtful().isEmpty()) {
            return describe() + ". The brokers " + others.doubtful()
                    + " may have them, but are out of sync or do not respond to this broker's reads";
        }
        return describe() + ". No replica has them. If they are lost, move the log's start to " + toOffset
                + " with 'ottla kafka-delete-records'";
    }
}
