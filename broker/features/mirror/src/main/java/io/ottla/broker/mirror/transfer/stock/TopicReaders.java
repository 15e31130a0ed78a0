package io.ottla.broker.mirror.transfer.stock;

import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The clients that a cluster's ACLs allow or deny to read topics. Finds the ACLs of a topic without trying them all. */
final class TopicReaders {
    private final Map<String, Rules> byName = new HashMap<>();
    private final Map<String, Rules> byPrefix = new HashMap<>();

    /** The principal and the host of an ACL. */
    record Client(String principal, String host) {
        static final Client ANY = new Client("User:*", Acl.WILDCARD);

        boolean isAmong(Set<Client> clients) {
            return clients.contains(this)
                    || clients.contains(new Client(principal, ANY.host))
                    || clients.contains(new Client(ANY.principal, host))
                    || clients.contains(ANY);
        }
    }

    /**
     * The ACLs of one resource pattern. Both sets are empty if these ACLs are about other operations. Rules are compared
     * by identity, so they make cheap keys.
     */
    static final class Rules {
        final Set<Client> allowed = new LinkedHashSet<>();
        final Set<Client> denied = new LinkedHashSet<>();

        private void add(Acl acl) {
            if (acl.operation() == Operation.READ.code() || acl.operation() == Operation.ALL.code()) {
                (acl.permissionType() == Acl.DENY ? denied : allowed).add(new Client(acl.principal(), acl.host()));
            }
        }
    }

    TopicReaders(List<Acl> acls) {
        for (Acl acl : acls) {
            if (acl.resourceType() == ResourceKind.TOPIC.code()) {
                (acl.patternType() == Acl.PREFIXED ? byPrefix : byName)
                        .computeIfAbsent(acl.resourceName(), _ -> new Rules())
                        .add(acl);
            }
        }
    }

    /** The rules of all patterns that match a topic. Empty if the topic has no ACL. */
    List<Rules> all(String topic) {
        return Stream.concat(own(topic).stream(), shared(topic).stream()).toList();
    }

    /** The rules that name exactly this topic. */
    Optional<Rules> own(String topic) {
        return Optional.ofNullable(byName.get(topic));
    }

    /** The rules of the wildcard and of the topic's prefixes, which other topics may have too. */
    List<Rules> shared(String topic) {
        List<Rules> matching = new ArrayList<>();
        Optional.ofNullable(byName.get(Acl.WILDCARD)).ifPresent(matching::add);
        for (int length = 0; length <= topic.length(); length++) {
            Optional.ofNullable(byPrefix.get(topic.substring(0, length))).ifPresent(matching::add);
        }
        return matching;
    }
}
