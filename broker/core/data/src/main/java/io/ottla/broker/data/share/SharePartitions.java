package io.ottla.broker.data.share;

import io.ottla.broker.data.deadletter.DeadLetters;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.share.session.ShareSession;
import io.ottla.broker.data.share.session.ShareSessions;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.shard.Gather;
import io.ottla.broker.shard.Shard;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** The share partitions and share sessions of a broker, divided among its shards. Any thread may use this class. */
public final class SharePartitions {
    /** Unpacked records may take a quarter as much heap as the budget for state. */
    private static final int KEPT_PART_OF_BUDGET = 4;

    private final Partitions partitions;
    private final ClusterViews views;
    private final List<ShareTable> tables = new ArrayList<>();
    private final List<ShareSessions> sessions = new ArrayList<>();
    private final AtomicInteger sessionCount = new AtomicInteger();

    /** @param letters is asked only when a group has a dead letter */
    public SharePartitions(
            Partitions partitions,
            ClusterViews views,
            ShareStates states,
            Supplier<DeadLetters> letters,
            StateBudget budget) {
        this.partitions = partitions;
        this.views = views;
        int sessionsMax = (Integer) views.current().fileConfigs().get("group.share.max.share.sessions");
        long keptBytesMax =
                budget.limitBytes() / KEPT_PART_OF_BUDGET / partitions.shards().size();
        for (Shard shard : partitions.shards()) {
            ShareTable table = new ShareTable(partitions.wiringOf(shard), views, states, letters, keptBytesMax);
            tables.add(table);
            sessions.add(new ShareSessions(sessionCount, sessionsMax, budget.open(StateKind.SESSIONS), this::release));
            shard.sendEvenIfFull(table::begin);
        }
    }

    public Partitions partitions() {
        return partitions;
    }

    public int sessionCount() {
        return sessionCount.get();
    }

    public ClusterView view() {
        return views.current();
    }

    /** The shard that owns a group's sessions. */
    public Shard homeOf(String groupId) {
        return partitions.shards().get(Math.floorMod(groupId.hashCode(), sessions.size()));
    }

    /** The sessions of a shard. Use them only on that shard. */
    public ShareSessions sessionsOn(Shard shard) {
        return sessions.get(shard.index());
    }

    /** The table of a shard. Use it only on that shard. */
    public ShareTable tableOn(Shard shard) {
        return tables.get(shard.index());
    }

    ShareTable tableOf(ShareTarget target) {
        return tableOn(partitions.ownerOf(target.name()));
    }

    /** Makes the end of a connection end its sessions. Called while one of its requests is handled. */
    public void endSessionsWith(ConnectionInfo connection) {
        // The attachment marks the connection, which thus gets one listener for all its sessions.
        connection.attachments().get(SharePartitions.class, () -> {
            connection.attachments().whenClosed(() -> endSessionsOf(connection));
            return this;
        });
    }

    private void endSessionsOf(ConnectionInfo connection) {
        for (Shard shard : partitions.shards()) {
            shard.sendEvenIfFull(turn -> sessionsOn(shard).endAllOf(connection));
        }
    }

    /** Notes that a member begins to fetch a partition. Its group may have been empty, and reset, before. */
    public void noteNewReader(String groupId, ShareTarget target) {
        ShareTable table = tableOf(target);
        table.shard().sendEvenIfFull(turn -> table.checkForReset(groupId, target));
    }

    private void release(ShareSession ended, boolean wasLast) {
        for (ShareTable table : tables) {
            table.shard().sendEvenIfFull(turn -> table.release(ended, wasLast));
        }
    }

    /** The keys that hold up partitions that this broker leads. Waits for no shard. */
    public List<HoldUp> holdUps() {
        return tables.stream().flatMap(table -> table.holdUps().stream()).toList();
    }

    /** Asks all shards for the figures of the share partitions that this broker leads. */
    public CompletableFuture<List<QueueFigures>> figures() {
        CompletableFuture<List<QueueFigures>> all = new CompletableFuture<>();
        Gather.<ShareTable, List<QueueFigures>>start(
                tables,
                ShareTable::shard,
                (turn, part) -> part.answer(part.place(0), tableOn(part.shard()).figures()),
                new Gather.Ending<>(
                        parts -> all.complete(
                                parts.stream().flatMap(List::stream).toList()),
                        place -> List.of(),
                        all::completeExceptionally));
        return all;
    }
}
