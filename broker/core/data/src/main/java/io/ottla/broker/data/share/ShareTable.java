package io.ottla.broker.data.share;

import io.ottla.broker.data.deadletter.DeadLetters;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.ColdReadGate;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.PartitionWatcher;
import io.ottla.broker.data.partition.ProgressWaits;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.data.share.flight.Acknowledgement;
import io.ottla.broker.data.share.order.KeptBatches;
import io.ottla.broker.data.share.session.ShareSession;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.decide.ApiError;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.budget.Account;
import io.ottla.storage.budget.StateKind;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The share partitions of one shard, which owns the table. Each is loaded by the first fetch that wants it. */
public final class ShareTable implements PartitionWatcher {
    /** The highest number of closed share partitions whose past is remembered. */
    private static final int IDLE_MAX = 1_000;
    /** The limit for their group ids together. One id may have 32,767 characters. */
    private static final int IDLE_ID_CHARS_MAX = 250_000;

    private final PartitionTable partitions;
    private final PartitionFailures failures;
    private final ColdReadGate coldReads;
    private final ProgressWaits waits;
    private final LogEnvironment environment;
    private final ClusterViews views;
    private final ShareStates states;
    private final Supplier<DeadLetters> letters;
    private final QueueSettings.Cache settings = new QueueSettings.Cache();
    private final Map<String, Map<TopicPartition, LedShare>> byGroup = new LinkedHashMap<>();
    private final SequencedMap<SharePartitionKey, LedShare.Past> idle = new LinkedHashMap<>();
    private final Account account;
    private final KeptBatches.Room roomForRecords;
    private final Map<SharePartitionKey, HoldUp> holdUps = new ConcurrentHashMap<>();
    private ShardTurn turn;

    ShareTable(
            ShardWiring wiring,
            ClusterViews views,
            ShareStates states,
            Supplier<DeadLetters> letters,
            long keptBytesMax) {
        this.roomForRecords = new KeptBatches.Room(keptBytesMax);
        this.partitions = wiring.table();
        this.failures = wiring.failures();
        this.coldReads = wiring.coldReads();
        this.waits = wiring.waits();
        this.environment = wiring.environment();
        this.views = views;
        this.states = states;
        this.letters = letters;
        this.account = environment.budget().open(StateKind.GROUPS);
    }

    /** The first call on the shard. */
    void begin(ShardTurn shardTurn) {
        turn = shardTurn;
        partitions.watch(this, turn);
    }

    Shard shard() {
        return partitions.shard();
    }

    ShardTurn turn() {
        return turn;
    }

    PartitionFailures failures() {
        return failures;
    }

    ColdReadGate coldReads() {
        return coldReads;
    }

    ProgressWaits waits() {
        return waits;
    }

    LogEnvironment environment() {
        return environment;
    }

    ShareStates states() {
        return states;
    }

    DeadLetters letters() {
        return letters.get();
    }

    QueueSettings settingsOf(String groupId) {
        return settings.of(groupId, views.current());
    }

    public int lockDurationMs(String groupId) {
        return settingsOf(groupId).limits().lockDurationMs();
    }

    /** The reason why this broker cannot share a partition, or {@link ErrorCode#NONE}. */
    ErrorCode refusal(ShareTarget target) {
        Partition partition = partitions.online(target.name());
        if (partition != null
                && partition.isOf(target.topicId())
                && partition.leadership().leads()) {
            return ErrorCode.NONE;
        }
        return views.current().nameOf(target.topicId()) == null
                ? ErrorCode.UNKNOWN_TOPIC_ID
                : ErrorCode.NOT_LEADER_OR_FOLLOWER;
    }

    /** The error for a share partition that the budget has no room to load. Its group was admitted, so it counts as growth. */
    Optional<ApiError> overBudget(String groupId, ShareTarget target) {
        Map<TopicPartition, LedShare> ofGroup = sharesOf(groupId);
        long bytes = LedShare.bytesWithoutRecords(groupId);
        return ofGroup.containsKey(target.name()) || account.admitsGrowth(ofGroup.size() * bytes, bytes)
                ? Optional.empty()
                : Optional.of(new ApiError(ErrorCode.POLICY_VIOLATION, account.refusal()));
    }

    /** The heap of all share partitions of this table. */
    Account account() {
        return account;
    }

    KeptBatches.Room roomForRecords() {
        return roomForRecords;
    }

    void noteHoldUp(SharePartitionKey key, Optional<HoldUp> found) {
        holdUps.compute(key, (same, last) -> found.orElse(null));
    }

    /** For any thread. */
    Collection<HoldUp> holdUps() {
        return holdUps.values();
    }

    /** The share partition of a target without a {@link #refusal}. It may be loading. */
    LedShare load(String groupId, ShareTarget target) {
        Map<TopicPartition, LedShare> ofGroup = byGroup.computeIfAbsent(groupId, any -> new LinkedHashMap<>());
        LedShare share = ofGroup.get(target.name());
        if (share == null) {
            SharePartitionKey key = new SharePartitionKey(
                    groupId, target.topicId(), target.name().partition());
            share = new LedShare(this, key, partitions.online(target.name()), Optional.ofNullable(idle.remove(key)));
            ofGroup.put(target.name(), share);
            share.startLoad();
        }
        share.noteWanted();
        return share;
    }

    /** Applies a member's acknowledgements, all or none. Calls {@code then} on this shard, when they are stored or refused. */
    public void acknowledge(
            ShareSession member, ShareTarget target, List<Acknowledgement> ranges, Consumer<ApiError> then) {
        ErrorCode refusal = refusal(target);
        LedShare share = sharesOf(member.groupId()).get(target.name());
        if (refusal != ErrorCode.NONE) {
            then.accept(ShareErrors.of(refusal));
        } else if (share == null || !share.isServing()) {
            then.accept(ShareErrors.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));
        } else {
            share.acknowledge(member.memberId(), ranges, then);
        }
    }

    void checkForReset(String groupId, ShareTarget target) {
        LedShare share = sharesOf(groupId).get(target.name());
        if (share != null) {
            share.check().start();
        }
    }

    /** Releases the records of a session that has ended. */
    void release(ShareSession ended, boolean wasLast) {
        for (LedShare share : List.copyOf(sharesOf(ended.groupId()).values())) {
            share.release(ended.memberId());
            if (wasLast) {
                share.retire();
            }
        }
    }

    private Map<TopicPartition, LedShare> sharesOf(String groupId) {
        return byGroup.getOrDefault(groupId, Map.of());
    }

    /** Called by a share partition that closes. */
    void remove(LedShare share, Optional<LedShare.Past> past) {
        String groupId = share.key().groupId();
        sharesOf(groupId).remove(share.target().name());
        byGroup.remove(groupId, Map.of());
        past.ifPresent(left -> idle.put(share.key(), left));
        int idChars =
                idle.keySet().stream().mapToInt(key -> key.groupId().length()).sum();
        while (idle.size() > IDLE_MAX || idChars > IDLE_ID_CHARS_MAX) {
            idChars -= idle.pollFirstEntry().getKey().groupId().length();
        }
    }

    List<QueueFigures> figures() {
        idle.values().removeIf(past -> refusal(past.figures().partition()) == ErrorCode.UNKNOWN_TOPIC_ID);
        List<QueueFigures> all = new ArrayList<>();
        idle.values().forEach(past -> all.add(past.figures()));
        byGroup.values().forEach(shares -> shares.values().forEach(share -> all.add(share.figures())));
        return all;
    }

    @Override
    public boolean watches(String topic) {
        return !byGroup.isEmpty();
    }

    @Override
    public void led(Partition partition, ShardTurn now) {
        close(partition.name(), share -> !share.isLedAs(partition));
    }

    @Override
    public void gone(TopicPartition name) {
        close(name, share -> true);
    }

    private void close(TopicPartition name, Predicate<LedShare> isOutdated) {
        for (Map<TopicPartition, LedShare> ofGroup : List.copyOf(byGroup.values())) {
            LedShare share = ofGroup.get(name);
            if (share != null && isOutdated.test(share)) {
                share.close();
            }
        }
    }
}
