package io.ottla.broker.api.fetch;

import io.ottla.broker.data.fetchsession.FetchPartition;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.RecordSources;
import io.ottla.broker.data.partition.ReplicatedPartitions;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.segment.FileBudget;
import io.ottla.storage.segment.FileBudget.Claim;

/**
 * Reads the partitions of one shard for a fetch. A shard owns some of the broker's partitions, and only one thread at a
 * time works for it. No other thread may use this object.
 *
 * <p>Each shard may read as many bytes as the whole response can have. When all shards have read, {@link
 * FetchBudget#fit} removes the records that exceed this limit. While the shard's {@link FileBudget} is short, it reads fewer
 * partitions.
 */
final class ShardFetch {
    private final RecordSources sources;
    private final FileBudget files;
    private final FetchTerms terms;
    private final FollowerNews news;
    private final FetchBudget budget;
    private long awaitedBytes;

    /** Learns how far a follower has copied a partition. */
    @FunctionalInterface
    interface FollowerNews {
        /** Does nothing. For consumers, and for a waiting fetch that reads its partitions again. */
        FollowerNews NONE = (partition, asked) -> {};

        void learn(Partition partition, FetchPartition asked);
    }

    /** The first read of a fetch. Later ones repeat the offsets of the same request, and tell nothing of the client. */
    static ShardFetch first(FetchShard owner, FetchTerms terms, ShardTurn turn) {
        FollowerNews news = terms.fromFollower()
                ? (partition, asked) -> owner.replicated()
                        .fetched(partition, terms.follower(), asked.followerLogStartOffset(), asked.fetchOffset(), turn)
                : FollowerNews.NONE;
        return new ShardFetch(owner, terms, news);
    }

    static ShardFetch later(FetchShard owner, FetchTerms terms) {
        return new ShardFetch(owner, terms, FollowerNews.NONE);
    }

    private ShardFetch(FetchShard owner, FetchTerms terms, FollowerNews news) {
        this.sources = owner.coldReads().sources();
        this.files = owner.environment().files().budget();
        this.terms = terms;
        this.news = news;
        this.budget = new FetchBudget(terms.maxBytes());
    }

    /**
     * The highest number of bytes to read of a partition. Only the first batch of a response may be larger (KIP-74).
     */
    int wantedBytes(FetchPartition asked) {
        return Math.min(asked.maxBytes(), terms.maxBytes());
    }

    /** @param maxBytes the result of {@link #wantedBytes}, or less, so that the read ends before damaged records */
    FetchedRecords read(Partition partition, FetchPartition asked, long startOffset, int maxBytes, long nowMs) {
        if (isFull()) {
            // A full response is sent at once. The next fetch begins with the partitions that were left out.
            return passOver(partition, asked, Throttling.NONE).asExhausted();
        }
        boolean hasFile = budget.hasRecords() || terms.fromFollower() || files.grants(Claim.FIRST_FOR_CLIENT);
        int allowed = Math.min(maxBytes, budget.bytesLeft());
        FetchedRecords fetched = new ReadPartition(partition, asked, terms, news)
                .read(sources, startOffset, allowed, budget.atLeast(), nowMs);
        if (!hasFile && fetched.recordsSizeInBytes() > 0) {
            // The fetch waits, or its client would ask again at once.
            fetched.release();
            return FetchedRecords.withheld(asked.target(), fetched.offsets(), false);
        }
        budget.spend(fetched.recordsSizeInBytes());
        return maxBytes < wantedBytes(asked) && !fetched.isWithheld() ? fetched.asExhausted() : fetched;
    }

    private boolean isFull() {
        return budget.hasEnoughPartitions()
                || (budget.hasRecords()
                        && !files.grants(terms.fromFollower() ? Claim.MORE_FOR_FOLLOWER : Claim.MORE_FOR_CLIENT));
    }

    /**
     * Tells if the fetch waits for a log that is being opened. A consumer's fetch waits. A follower's fetch does not
     * wait, because the follower copies no other partition until it has the answer. Producers with acks=all may wait
     * for these copies.
     */
    boolean waitsForLogs() {
        return !terms.fromFollower();
    }

    /**
     * Tells if a partition's records are read from the disk for this fetch. Returns false when the records of
     * earlier partitions already fill the response. The next fetch then reads the partition.
     */
    boolean waitsFor(int maxBytes) {
        // A client that asks for 0 bytes still gets one batch.
        if (awaitedBytes > 0 && awaitedBytes >= terms.maxBytes()) {
            return false;
        }
        awaitedBytes += Math.max(1, maxBytes);
        return true;
    }

    boolean isFromLeader(Partition partition, FetchPartition asked) {
        return terms.isFromLeader(partition, asked);
    }

    /** True for a follower that is in sync, or without which the partition refuses writes. */
    boolean isFromNeededFollower(Partition partition) {
        return terms.fromFollower()
                && (ReplicatedPartitions.countsAsInSync(partition, terms.follower()) || !partition.isInSyncEnough());
    }

    boolean isFromReplica() {
        return terms.fromFollower() || terms.isForRepair();
    }

    boolean isForRepair() {
        return terms.isForRepair();
    }

    /** The broker of a follower, or -1 for a consumer. */
    int readerId() {
        return terms.fromFollower() ? terms.follower().brokerId() : -1;
    }

    FetchedRecords passOver(Partition partition, FetchPartition asked, Throttling reason) {
        return new ReadPartition(partition, asked, terms, news).passOver(reason);
    }
}
