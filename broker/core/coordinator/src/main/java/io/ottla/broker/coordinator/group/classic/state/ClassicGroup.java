package io.ottla.broker.coordinator.group.classic.state;

import io.ottla.broker.coordinator.group.classic.state.ClassicMember.Progress;
import io.ottla.storage.Invariant;
import io.ottla.storage.budget.HeapBytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.pcollections.TreePSet;

/**
 * A classic group. Immutable: each event makes a new one. A group changes between the states of {@link ClassicState} as
 * follows:
 *
 * <pre>
 *   EMPTY                → PREPARING_REBALANCE   a member joined; the first rebalance waits for more members
 *   PREPARING_REBALANCE  → COMPLETING_REBALANCE  all members have joined, or the join phase timed out
 *   PREPARING_REBALANCE  → EMPTY                 the join phase timed out without members
 *   COMPLETING_REBALANCE → STABLE                the leader has sent the assignment
 *   COMPLETING_REBALANCE → PREPARING_REBALANCE   a member joined with changes, left, or did not send SyncGroup
 *   STABLE               → PREPARING_REBALANCE   a member joined with changes, left or timed out, or the leader joined
 *   any                  → (removed)             the group's record is a tombstone
 *   record read          → EMPTY or STABLE       depending on whether the record has members
 * </pre>
 */
public final class ClassicGroup {
    private static final int OBJECT_BYTES = 900;
    private static final int PENDING_MEMBER_BYTES = 400;
    private static final int TOPIC_BYTES = 120;

    private final String groupId;
    private final Standing standing;
    private final Generation generation;
    private final Roster roster;
    private final JoinProgress joining;
    private final Optional<Set<String>> subscribedTopics;

    /**
     * The group's state.
     *
     * @param sinceMs when the group entered the state; empty if the log does not tell
     * @param stored the group as last stored in the log; empty if nothing has changed since then
     */
    record Standing(ClassicState state, OptionalLong sinceMs, Optional<ClassicGroup> stored) {
        Standing(ClassicState state, OptionalLong sinceMs) {
            this(state, sinceMs, Optional.empty());
        }

        Standing storedAs(ClassicGroup group) {
            return new Standing(state, sinceMs, Optional.of(group));
        }
    }

    ClassicGroup(
            String groupId,
            Standing standing,
            Generation generation,
            Roster roster,
            JoinProgress joining,
            Optional<Set<String>> subscribedTopics) {
        this.groupId = groupId;
        this.standing = standing;
        this.generation = generation;
        this.roster = roster;
        this.joining = joining;
        this.subscribedTopics = subscribedTopics;
    }

    /** The classic group that replaces a consumer group. It is stable, although it has had no rebalance yet. */
    public static ClassicGroup ofConsumers(String groupId, int generationId, Roster roster, long nowMs) {
        Generation generation = new Generation(
                generationId,
                Optional.of(Generation.CONSUMER),
                Optional.of(ProtocolSelection.select(roster)),
                roster.memberIds().stream().findFirst());
        return new ClassicGroup(
                groupId,
                new Standing(ClassicState.STABLE, OptionalLong.of(nowMs)),
                generation,
                roster,
                JoinProgress.NONE,
                ConsumerMetadata.subscribedTopics(generation, roster));
    }

    public ClassicGroup after(ClassicEvent event) {
        return standing.stored().isPresent()
                ? changed(event)
                : with(standing.storedAs(this)).changed(event);
    }

    private ClassicGroup changed(ClassicEvent event) {
        return switch (event) {
            case ClassicEvent.MemberIdHandedOut handedOut -> with(joining.awaitingJoinOf(handedOut.memberId()));
            case ClassicEvent.MemberJoined joined -> joined(joined);
            case ClassicEvent.MemberRejoined rejoined -> rejoined(rejoined);
            case ClassicEvent.StaticMemberReplaced replaced -> replaced(replaced.oldMemberId(), replaced.newMemberId());
            case ClassicEvent.StaticMemberStored renamed ->
                with(standing.storedAs(stored().replaced(renamed.oldMemberId(), renamed.newMemberId())));
            case ClassicEvent.TermsChanged changed ->
                with(member(changed.memberId())
                        .withTerms(changed.terms().timeouts(), changed.terms().protocols()));
            case ClassicEvent.MemberRemoved removed -> removed(removed.memberId());
            case ClassicEvent.RebalanceBegan began -> rebalancing(began);
            case ClassicEvent.RebalanceDelayed delayed -> with(joining.rebalancing(Optional.of(delayed.delay())));
            case ClassicEvent.GenerationBegan began -> generationBegan(began);
            case ClassicEvent.SyncParked parked ->
                with(syncParked(member(parked.memberId()), true)).with(joining.synced(parked.memberId()));
            case ClassicEvent.SyncReceived received -> with(joining.synced(received.memberId()));
            case ClassicEvent.ProtocolsLearned learned -> knowing(learned.byMemberId());
        };
    }

    private ClassicGroup joined(ClassicEvent.MemberJoined event) {
        ClassicMember member = event.member();
        Generation known = roster.isEmpty() ? generation.withProtocolType(event.protocolType()) : generation;
        if (known.leaderId().isEmpty()) {
            known = known.withLeader(Optional.of(member.memberId()));
        }
        return with(known, roster.with(member)).with(joining.joined(member.memberId()));
    }

    private ClassicGroup rejoined(ClassicEvent.MemberRejoined event) {
        ClassicMember before = member(event.memberId());
        return with(before.withTerms(event.terms().timeouts(), event.terms().protocols())
                .with(before.progress().joining(event.joinVersion())));
    }

    public ClassicGroup replaced(String oldMemberId, String newMemberId) {
        Roster members = roster.without(oldMemberId).with(member(oldMemberId).withMemberId(newMemberId));
        Generation led = isLeader(oldMemberId) ? generation.withLeader(Optional.of(newMemberId)) : generation;
        return with(led, members).with(joining.replaced(oldMemberId, newMemberId));
    }

    private ClassicGroup removed(String memberId) {
        Roster left = roster.without(memberId);
        Generation led = isLeader(memberId)
                ? generation.withLeader(left.memberIds().stream().findFirst())
                : generation;
        return with(led, left).with(joining.forgetting(memberId));
    }

    private ClassicGroup rebalancing(ClassicEvent.RebalanceBegan event) {
        ClassicState.PREPARING_REBALANCE.requirePredecessor(state());
        Roster members = roster;
        if (state() == ClassicState.COMPLETING_REBALANCE) {
            for (ClassicMember member : roster.members()) {
                members = members.with(syncParked(member, false).withAssignment(MemberBytes.EMPTY));
            }
        }
        Standing preparing =
                new Standing(ClassicState.PREPARING_REBALANCE, OptionalLong.of(event.atMs()), standing.stored());
        return new ClassicGroup(
                groupId, preparing, generation, members, joining.rebalancing(event.delay()), subscribedTopics);
    }

    private ClassicGroup generationBegan(ClassicEvent.GenerationBegan event) {
        ClassicState.COMPLETING_REBALANCE.requirePredecessor(state());
        Roster members = roster;
        for (ClassicMember member : roster.members()) {
            Invariant.check(
                    member.awaitsJoin() || member.isStatic(), "each dynamic member joins a generation", groupId);
            members = members.with(member.with(Progress.IDLE));
        }
        Generation next = generation.next(Optional.of(ProtocolSelection.select(roster)), Optional.of(event.leaderId()));
        return new ClassicGroup(
                groupId,
                new Standing(ClassicState.COMPLETING_REBALANCE, OptionalLong.of(event.atMs()), standing.stored()),
                next,
                members,
                joining.awaitingSyncOf(TreePSet.from(members.memberIds())),
                ConsumerMetadata.subscribedTopics(next, members));
    }

    private ClassicGroup knowing(Map<String, List<MemberProtocol>> protocols) {
        Roster members = roster;
        for (Map.Entry<String, List<MemberProtocol>> entry : protocols.entrySet()) {
            ClassicMember member = members.member(entry.getKey());
            members = members.with(member.withTerms(member.timeouts(), entry.getValue()));
        }
        return with(generation, members);
    }

    private static ClassicMember syncParked(ClassicMember member, boolean parked) {
        return member.with(member.progress().withSync(parked));
    }

    private ClassicGroup with(ClassicMember member) {
        return with(generation, roster.with(member));
    }

    private ClassicGroup with(Generation changed, Roster members) {
        return new ClassicGroup(groupId, standing, changed, members, joining, subscribedTopics);
    }

    private ClassicGroup with(JoinProgress changed) {
        return new ClassicGroup(groupId, standing, generation, roster, changed, subscribedTopics);
    }

    private ClassicGroup with(Standing changed) {
        return new ClassicGroup(groupId, changed, generation, roster, joining, subscribedTopics);
    }

    public String groupId() {
        return groupId;
    }

    /**
     * The heap that the group takes during a rebalance, when it keeps its stored members too. Counting them at all times
     * lets a group rebalance on a node whose budget is spent. Each member's timer has a copy of the group's id.
     */
    long heapBytes() {
        long names = HeapBytes.of(groupId)
                        * (2 + roster.size() + joining.pendingJoin().size())
                + HeapBytes.of(generation.protocolType().orElse(""));
        return OBJECT_BYTES
                + names
                + roster.heapBytes()
                + Math.max(roster.heapBytes(), stored().roster.heapBytes())
                + (long) PENDING_MEMBER_BYTES * joining.pendingJoin().size()
                + 2 * joining.pendingChars()
                + (long) TOPIC_BYTES * subscribedTopics.map(Set::size).orElse(0);
    }

    /** The group as stored in the log, without the current rebalance. */
    public ClassicGroup stored() {
        return standing.stored().orElse(this);
    }

    public ClassicState state() {
        return standing.state();
    }

    public boolean is(ClassicState state) {
        return standing.state() == state;
    }

    /** The time at which the group entered its state; empty if the log does not tell. */
    public OptionalLong stateSinceMs() {
        return standing.sinceMs();
    }

    public Generation generation() {
        return generation;
    }

    public Roster roster() {
        return roster;
    }

    public ClassicMember member(String memberId) {
        return roster.member(memberId);
    }

    public boolean isLeader(String memberId) {
        return generation.leaderId().isPresent() && generation.leaderId().get().equals(memberId);
    }

    public JoinProgress joining() {
        return joining;
    }

    /** Tells if the id was given to a new member that has not joined with it yet. */
    public boolean isPending(String memberId) {
        return joining.pendingJoin().contains(memberId);
    }

    public boolean isFirstRebalance() {
        return joining.firstDelay().isPresent();
    }

    public boolean allJoined() {
        return roster.awaitingJoin() == roster.size() && joining.pendingJoin().isEmpty();
    }

    public boolean allSynced() {
        return joining.pendingSync().isEmpty();
    }

    public boolean canRebalance() {
        return ClassicState.PREPARING_REBALANCE.mayFollow(state());
    }

    /**
     * Tells if a member with these protocols may join. In a group with members, the type must match, and at least one
     * of the protocols must be known to all members.
     */
    public boolean supports(String protocolType, List<MemberProtocol> protocols) {
        if (is(ClassicState.EMPTY)) {
            return !protocolType.isEmpty() && !protocols.isEmpty();
        }
        return generation.protocolType().equals(Optional.of(protocolType))
                && protocols.stream().anyMatch(protocol -> roster.allSupport(protocol.name()));
    }

    /** The topics that the members subscribe to; empty if they cannot be determined. */
    public Optional<Set<String>> subscribedTopics() {
        return subscribedTopics;
    }

    /** Tells if a consumer subscribes to the topic. True for every topic if a consumer's subscription is unreadable. */
    public boolean isSubscribedTo(String topic) {
        return subscribedTopics.map(topics -> topics.contains(topic)).orElse(generation.isConsumers());
    }
}
