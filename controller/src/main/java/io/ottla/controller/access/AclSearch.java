package io.ottla.controller.access;

import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Narrows the ACLs down for each filter of one request. A tool that removes 10,000 ACLs sends 10,000 filters, and to
 * compare each filter with each ACL would take the controller's loop for seconds.
 */
public final class AclSearch {
    private final List<Map.Entry<Uuid, Acl>> all;
    private final Map<String, List<Map.Entry<Uuid, Acl>>> byPrincipal = new HashMap<>();
    private final Map<String, List<Map.Entry<Uuid, Acl>>> byName = new HashMap<>();

    public AclSearch(Map<Uuid, Acl> byId) {
        this.all = List.copyOf(byId.entrySet());
        for (Map.Entry<Uuid, Acl> entry : all) {
            Acl acl = entry.getValue();
            byPrincipal
                    .computeIfAbsent(acl.principal(), any -> new ArrayList<>())
                    .add(entry);
            byName.computeIfAbsent(acl.resourceName(), any -> new ArrayList<>()).add(entry);
        }
    }

    /** All ACLs that the filter matches, and perhaps others, in the order of the given map. */
    public List<Map.Entry<Uuid, Acl>> candidatesFor(AclFilter filter) {
        var ofPrincipal = filter.principal() == null ? all : byPrincipal.getOrDefault(filter.principal(), List.of());
        boolean hasExactName = filter.resourceName() != null && filter.patternType() != AclFilter.MATCH;
        var ofName = hasExactName ? byName.getOrDefault(filter.resourceName(), List.of()) : all;
        return ofPrincipal.size() < ofName.size() ? ofPrincipal : ofName;
    }
}
