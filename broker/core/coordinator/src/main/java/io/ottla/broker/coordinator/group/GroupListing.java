package io.ottla.broker.coordinator.group;

import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupFacts;
import io.ottla.broker.coordinator.runtime.Listing;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.ListGroupsRequest;
import io.ottla.wire.message.ListGroupsResponse;
import io.ottla.wire.message.ListGroupsResponse.ListedGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Lists the groups that a ListGroups request asks for, page by page. */
public final class GroupListing implements Listing.Pages<GroupCommand, ApiMessage, ListedGroup> {
    /** The state of a group that the client has asked to leave out. No client sees this state. */
    private static final String ABANDONED = "Abandoned";

    // Sorted sets, since an immutable set takes quadratic time for a client's entries with equal hashes.
    private final Set<String> states;
    private final Set<String> types;
    private final Predicate<String> isVisible;
    private final boolean hidesAbandoned;

    /** @param isVisible true for the id of a group that the client may see */
    public GroupListing(ListGroupsRequest request, Predicate<String> isVisible) {
        this.states = states(request.statesFilter());
        this.types = request.typesFilter().stream()
                .map(type -> type.toLowerCase(Locale.ROOT))
                .collect(Collectors.toCollection(TreeSet::new));
        this.isVisible = isVisible;
        this.hidesAbandoned =
                request.unknownTaggedFields().stream().anyMatch(field -> field.tag() == PrivateTags.NOT_ABANDONED);
    }

    /** The answer of a coordinator. */
    static ListGroupsResponse list(AllGroups groups, IdleOffsets idle, GroupCommand.ListFrom range) {
        List<ListedGroup> listed = new ArrayList<>();
        for (String groupId : groups.groupIdsFrom(range.firstId(), range.count())) {
            GroupFacts facts = groups.facts(groupId).orElseThrow();
            listed.add(new ListedGroup()
                    .groupId(groupId)
                    .protocolType(facts.protocolType())
                    .groupState(idle.isAbandoned(groupId, facts) && range.marksAbandoned() ? ABANDONED : facts.state())
                    .groupType(facts.type().protocolName()));
        }
        return new ListGroupsResponse().groups(listed);
    }

    @Override
    public GroupCommand question(String firstKey, int keysMax) {
        return new GroupCommand.ListFrom(firstKey, keysMax, hidesAbandoned);
    }

    @Override
    public Listing.Page<ListedGroup> read(ApiMessage answer, int keysMax) {
        List<ListedGroup> all = ((ListGroupsResponse) answer).groups();
        return new Listing.Page<>(
                all.stream().filter(this::isWanted).toList(),
                all.size() < keysMax
                        ? Optional.empty()
                        : Optional.of(all.getLast().groupId()));
    }

    private boolean isWanted(ListedGroup group) {
        return !group.groupState().equals(ABANDONED)
                && isAmong(states, group.groupState())
                && isAmong(types, group.groupType())
                && isVisible.test(group.groupId());
    }

    private static boolean isAmong(Set<String> filter, String value) {
        return filter.isEmpty() || filter.contains(value.toLowerCase(Locale.ROOT));
    }

    private static Set<String> states(List<String> filter) {
        return filter.stream()
                .map(entry -> entry.toLowerCase(Locale.ROOT).trim())
                // Kafka knows the state NotReady of streams groups under this name in filters.
                .map(entry -> entry.equals("not_ready") ? "notready" : entry)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
