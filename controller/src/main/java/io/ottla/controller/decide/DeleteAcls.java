package io.ottla.controller.decide;

import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclFilter;
import io.ottla.controller.access.AclSearch;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.RemoveAccessControlEntryRecord;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Controller command: removes all access control entries (ACLs) that match at least one of the filters. */
public record DeleteAcls(List<AclFilter> filters) implements Command<List<List<Acl>>> {
    /** So many comparisons of a filter with an ACL take about a tenth of a second. */
    static final int COMPARISONS_MAX = 5_000_000;

    /** Filters that overlap repeat their ACLs in the reply. */
    static final int MATCHES_MAX = 10 * Decision.ATOMIC_RECORDS_MAX;

    public DeleteAcls {
        filters = List.copyOf(filters);
    }

    /** The reply has the removed ACLs for each filter. An ACL that two filters match is there twice. */
    @Override
    public Decision<List<List<Acl>>> decide(DecisionInput input) {
        AclSearch search = new AclSearch(input.image().security().acls().byId());
        long comparisons = filters.stream()
                .mapToLong(filter -> search.candidatesFor(filter).size())
                .sum();
        if (filters.size() > 1 && comparisons > COMPARISONS_MAX) {
            return new Decision.Rejected<>(new ApiError(
                    ErrorCode.POLICY_VIOLATION,
                    "The filters need " + comparisons + " comparisons with ACLs, and the limit is " + COMPARISONS_MAX
                            + ". Send fewer filters at once, or name a principal or a resource in each"));
        }
        int matchCount = 0;
        Set<Uuid> removed = new LinkedHashSet<>();
        List<List<Acl>> matches = new ArrayList<>();
        for (AclFilter filter : filters) {
            List<Acl> matching = new ArrayList<>();
            for (Map.Entry<Uuid, Acl> each : search.candidatesFor(filter)) {
                if (filter.matches(each.getValue())) {
                    matching.add(each.getValue());
                    removed.add(each.getKey());
                }
            }
            matches.add(matching);
            matchCount += matching.size();
            if (matchCount > MATCHES_MAX) {
                return new Decision.Rejected<>(Decision.TOO_MANY_RECORDS);
            }
        }
        return Decision.atomic(
                removed.stream()
                        .map(id -> new VersionedRecord(new RemoveAccessControlEntryRecord().id(id), 0))
                        .toList(),
                matches);
    }
}
