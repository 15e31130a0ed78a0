package io.ottla.broker.coordinator.orphan;

import io.ottla.broker.metrics.Counter;
import io.ottla.storage.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator about the orphans of one shard. The shard writes it, and any thread may read its lists. */
final class OrphanReport {

    private static final Logger LOG = LoggerFactory.getLogger(OrphanReport.class);
    private static final long ABORTS_SHOWN_MS = 3_600_000;

    private final Counter aborts;
    private final Map<TopicPartition, Long> lastAbortsMs = new TreeMap<>();
    private volatile List<TopicPartition> aborted = List.of();
    private volatile List<OpenTransaction> hanging = List.of();

    OrphanReport(Counter aborts) {
        this.aborts = aborts;
    }

    /** @param late the transactions that have outlived every timeout without a claim */
    void update(List<OpenTransaction> late, long steadyMs) {
        if (late.size() > hanging.size()) {
            LOG.warn(
                    "Transactions that hang and stop read_committed consumers: {}, such as that of producer {} at"
                            + " offset {} of {}. Not all coordinators can be asked about them, or the log is damaged."
                            + " Start all brokers, or abort them by kafka-transactions",
                    late.size(),
                    late.getFirst().producer().id(),
                    late.getFirst().firstOffset(),
                    late.getFirst().partition());
        }
        hanging = List.copyOf(late);
        lastAbortsMs.values().removeIf(abortMs -> steadyMs - abortMs >= ABORTS_SHOWN_MS);
        aborted = List.copyOf(lastAbortsMs.keySet());
    }

    void ended(OpenTransaction orphan, boolean isCommitted, long steadyMs) {
        if (isCommitted) {
            LOG.info(
                    "Committed the transaction of producer {} at offset {} of {}. Its coordinator had committed it, but"
                            + " the marker was missing",
                    orphan.producer().id(),
                    orphan.firstOffset(),
                    orphan.partition());
            return;
        }
        LOG.warn(
                "Aborted the transaction of producer {} at offset {} of {}, since no coordinator knows it. If its"
                        + " application was told of a commit, read the records with read_uncommitted and produce them"
                        + " again",
                orphan.producer().id(),
                orphan.firstOffset(),
                orphan.partition());
        aborts.increment();
        lastAbortsMs.put(orphan.partition(), steadyMs);
    }

    /** The partitions in which an orphan was aborted within the last hour. */
    List<TopicPartition> aborted() {
        return aborted;
    }

    /** The transactions that hang. */
    List<OpenTransaction> hanging() {
        return hanging;
    }
}
