package io.ottla.broker.coordinator.group.classic.state;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.pcollections.PMap;
import org.pcollections.TreePMap;

/**
 * The members of a classic group, sorted by id. Immutable. A change takes logarithmic time, so that ten thousand
 * members can join one after the other. It uses trees instead of hash tables, because a client could choose ids with
 * equal hash codes.
 */
public final class Roster {
    public static final Roster EMPTY = new Roster(TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), 0, 0);

    private final TreePMap<String, ClassicMember> members;
    private final PMap<String, String> memberIdsByInstance;

    /** The number of members that support each protocol. */
    private final PMap<String, Integer> supporters;

    private final int awaitingJoin;
    private final long heapBytes;

    private Roster(
            TreePMap<String, ClassicMember> members,
            PMap<String, String> memberIdsByInstance,
            PMap<String, Integer> supporters,
            int awaitingJoin,
            long heapBytes) {
        this.members = members;
        this.memberIdsByInstance = memberIdsByInstance;
        this.supporters = supporters;
        this.awaitingJoin = awaitingJoin;
        this.heapBytes = heapBytes;
    }

    /** A copy with the member added, in place of any member with the same id. */
    public Roster with(ClassicMember member) {
        Roster others = without(member.memberId());
        PMap<String, String> instances = others.memberIdsByInstance;
        if (member.isStatic()) {
            String instanceId = member.instanceId().orElseThrow();
            if (instances.containsKey(instanceId)) {
                throw new IllegalStateException(instanceId + " is already a member");
            }
            instances = instances.plus(instanceId, member.memberId());
        }
        return new Roster(
                others.members.plus(member.memberId(), member),
                instances,
                counted(others.supporters, member.protocols(), 1),
                others.awaitingJoin + (member.awaitsJoin() ? 1 : 0),
                others.heapBytes + member.heapBytes());
    }

    public Roster without(String memberId) {
        ClassicMember leaving = members.get(memberId);
        if (leaving == null) {
            return this;
        }
        return new Roster(
                members.minus(memberId),
                leaving.isStatic()
                        ? memberIdsByInstance.minus(leaving.instanceId().orElseThrow())
                        : memberIdsByInstance,
                counted(supporters, leaving.protocols(), -1),
                awaitingJoin - (leaving.awaitsJoin() ? 1 : 0),
                heapBytes - leaving.heapBytes());
    }

    private static PMap<String, Integer> counted(PMap<String, Integer> before, List<MemberProtocol> protocols, int by) {
        PMap<String, Integer> after = before;
        for (MemberProtocol protocol : protocols) {
            int count = after.getOrDefault(protocol.name(), 0) + by;
            after = count == 0 ? after.minus(protocol.name()) : after.plus(protocol.name(), count);
        }
        return after;
    }

    public Optional<ClassicMember> find(String memberId) {
        return Optional.ofNullable(members.get(memberId));
    }

    ClassicMember member(String memberId) {
        return find(memberId).orElseThrow(() -> new IllegalStateException(memberId + " is not a member"));
    }

    public boolean contains(String memberId) {
        return members.containsKey(memberId);
    }

    /** The current member id of a static member. */
    public Optional<String> memberIdOf(String instanceId) {
        return Optional.ofNullable(memberIdsByInstance.get(instanceId));
    }

    public Collection<ClassicMember> members() {
        return Collections.unmodifiableCollection(members.values());
    }

    public Set<String> memberIds() {
        return Collections.unmodifiableSet(members.keySet());
    }

    public int size() {
        return members.size();
    }

    long heapBytes() {
        return heapBytes;
    }

    public boolean isEmpty() {
        return members.isEmpty();
    }

    /** The number of members whose JoinGroup request has no answer yet. */
    public int awaitingJoin() {
        return awaitingJoin;
    }

    /** Tells if all members support the protocol. Always true without members. */
    public boolean allSupport(String protocol) {
        return supporters.getOrDefault(protocol, 0) == members.size();
    }

    public Set<String> commonProtocols() {
        Set<String> common = new TreeSet<>();
        supporters.forEach((name, count) -> {
            if (count == members.size()) {
                common.add(name);
            }
        });
        return common;
    }

    /** The longest rebalance timeout of all members. */
    public int rebalanceTimeoutMs() {
        int longest = 0;
        for (ClassicMember member : members.values()) {
            longest = Math.max(longest, member.timeouts().rebalanceMs());
        }
        return longest;
    }

    @Override
    public String toString() {
        return members.values().toString();
    }
}
