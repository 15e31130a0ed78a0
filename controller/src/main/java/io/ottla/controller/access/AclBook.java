package io.ottla.controller.access;

import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.pcollections.HashPMap;
import org.pcollections.HashTreePMap;
import org.pcollections.TreePMap;

/**
 * All ACLs of a cluster. Checks and changes are fast, even with many ACLs. Immutable.
 *
 * <p>A check looks up the ACLs whose principal is the client, one of its groups or {@code User:*}, and whose host is
 * {@code *}, the client's address with or without its zone, or a range that contains this address.
 */
public final class AclBook {
    public static final AclBook EMPTY = new AclBook(
            TreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty(), RangeIndex.EMPTY);

    private static final String EVERYBODY = "User:*";

    private final TreePMap<Uuid, Acl> byId;
    private final HashPMap<Subject, Patterns<Grants>> bySubject;

    /**
     * The number of ACLs on each pattern, by kind of resource. It shows if a resource has any ACL. If not, {@code
     * allow.everyone.if.no.acl.found} decides.
     */
    private final HashPMap<Byte, Patterns<Integer>> countsByKind;

    /** The number of ACLs of each principal that is a group. */
    private final HashPMap<String, Integer> countsByGroup;

    private final RangeIndex ranges;

    private record Subject(byte kind, String principal, String host) {}

    private AclBook(
            TreePMap<Uuid, Acl> byId,
            HashPMap<Subject, Patterns<Grants>> bySubject,
            HashPMap<Byte, Patterns<Integer>> countsByKind,
            HashPMap<String, Integer> countsByGroup,
            RangeIndex ranges) {
        this.byId = byId;
        this.bySubject = bySubject;
        this.countsByKind = countsByKind;
        this.countsByGroup = countsByGroup;
        this.ranges = ranges;
    }

    /** A book of ACLs whose ids are unknown. */
    public static AclBook of(Collection<Acl> acls) {
        AclBook book = EMPTY;
        for (Acl acl : acls) {
            book = book.plus(new Uuid(0, book.byId.size()), acl);
        }
        return book;
    }

    public TreePMap<Uuid, Acl> byId() {
        return byId;
    }

    /** Adds an ACL, or replaces the one with this id. */
    public AclBook plus(Uuid id, Acl acl) {
        return minus(id).with(acl, grantsOf(acl).plus(acl), 1, byId.plus(id, acl));
    }

    /** Removes an ACL, if there is one with this id. */
    public AclBook minus(Uuid id) {
        Acl acl = byId.get(id);
        return acl == null ? this : with(acl, grantsOf(acl).minus(acl), -1, byId.minus(id));
    }

    private AclBook with(Acl acl, Grants grants, int more, TreePMap<Uuid, Acl> newById) {
        Subject subject = subject(acl);
        Patterns<Grants> patterns = bySubject
                .getOrDefault(subject, Patterns.empty())
                .with(acl.isPrefixed(), acl.resourceName(), grants.isEmpty() ? null : grants);
        Patterns<Integer> counts = countsByKind.getOrDefault(acl.resourceType(), Patterns.empty());
        Integer before = counts.get(acl.isPrefixed(), acl.resourceName());
        int count = (before == null ? 0 : before) + more;
        return new AclBook(
                newById,
                patterns.isEmpty() ? bySubject.minus(subject) : bySubject.plus(subject, patterns),
                countsByKind.plus(
                        acl.resourceType(),
                        counts.with(acl.isPrefixed(), acl.resourceName(), count == 0 ? null : count)),
                countsByGroupWith(acl.principal(), more),
                ranges.with(acl, more));
    }

    private HashPMap<String, Integer> countsByGroupWith(String principal, int more) {
        if (!principal.startsWith(UserGroups.PREFIX)) {
            return countsByGroup;
        }
        int count = countsByGroup.getOrDefault(principal, 0) + more;
        return count == 0 ? countsByGroup.minus(principal) : countsByGroup.plus(principal, count);
    }

    /** Tells if an ACL is there already, under any id. */
    public boolean contains(Acl acl) {
        return grantsOf(acl).contains(acl);
    }

    private Grants grantsOf(Acl acl) {
        Patterns<Grants> patterns = bySubject.get(subject(acl));
        Grants grants = patterns == null ? null : patterns.get(acl.isPrefixed(), acl.resourceName());
        return grants == null ? Grants.NONE : grants;
    }

    private static Subject subject(Acl acl) {
        return new Subject(acl.resourceType(), acl.principal(), Hosts.canonical(acl.host()));
    }

    /** Decides if the ACLs allow {@code operation} on the resource. An ACL that denies it prevails over all others. */
    Ruling ruling(Asker asker, Operation operation, ResourceKind kind, String name) {
        Found found = new Found();
        for (Subject subject : subjects(asker, kind)) {
            Patterns<Grants> patterns = bySubject.get(subject);
            if (patterns != null) {
                patterns.matching(name, found::add);
            }
        }
        if ((found.deniedBits & (operation.bit() | Operation.ALL.bit())) != 0) {
            return Ruling.ACL_DENIES;
        }
        if ((found.allowedBits & operation.impliedByBits()) != 0) {
            return Ruling.ACL_ALLOWS;
        }
        return hasAcl(kind.code(), name) ? Ruling.NO_ACL_ALLOWS : Ruling.NO_ACL;
    }

    private Subject[] subjects(Asker asker, ResourceKind kind) {
        List<String> groups = asker.groups().namedIn(countsByGroup);
        Optional<String> withoutZone = asker.addressWithoutZone();
        if (ranges.isEmpty() && withoutZone.isEmpty() && groups.isEmpty()) {
            return new Subject[] {
                new Subject(kind.code(), asker.principal(), asker.address()),
                new Subject(kind.code(), asker.principal(), Acl.WILDCARD),
                new Subject(kind.code(), EVERYBODY, asker.address()),
                new Subject(kind.code(), EVERYBODY, Acl.WILDCARD)
            };
        }
        List<String> principals = new ArrayList<>(List.of(asker.principal(), EVERYBODY));
        principals.addAll(groups);
        Optional<AddressRange> addresses = ranges.isEmpty() ? Optional.empty() : asker.addresses();
        List<Subject> subjects = new ArrayList<>();
        for (String principal : principals) {
            List<String> hosts = new ArrayList<>(List.of(asker.address(), Acl.WILDCARD));
            withoutZone.ifPresent(hosts::add);
            addresses.ifPresent(own -> hosts.addAll(ranges.hostsContaining(principal, own)));
            hosts.forEach(host -> subjects.add(new Subject(kind.code(), principal, host)));
        }
        return subjects.toArray(Subject[]::new);
    }

    /** Tells if each resource that {@code acl} is about has some ACL here. */
    public boolean coversResourcesOf(Acl acl) {
        // No narrower ACL matches a name with NUL.
        boolean isMany = acl.isPrefixed() && acl.resourceType() != ResourceKind.CLUSTER.code();
        return hasAcl(acl.resourceType(), isMany ? acl.resourceName() + '\0' : acl.resourceName());
    }

    private boolean hasAcl(byte kind, String name) {
        Patterns<Integer> counts = countsByKind.get(kind);
        if (counts == null) {
            return false;
        }
        int[] found = new int[1];
        counts.matching(name, count -> found[0] += count);
        return found[0] > 0;
    }

    /** The operations that the matching ACLs allow, and those that they deny. */
    private static final class Found {
        private int allowedBits;
        private int deniedBits;

        void add(Grants grants) {
            allowedBits |= grants.allowedBits();
            deniedBits |= grants.deniedBits();
        }
    }

    /**
     * Tells if the ACLs allow {@code operation} on at least one resource of a kind. As in Kafka, implied operations do
     * not count here. For example, an ACL for {@code READ} does not allow {@code DESCRIBE}.
     */
    boolean mayWithAny(Asker asker, Operation operation, ResourceKind kind) {
        int bits = operation.bit() | Operation.ALL.bit();
        Subject[] subjects = subjects(asker, kind);
        Found onAll = new Found();
        for (Subject subject : subjects) {
            Patterns<Grants> patterns = bySubject.getOrDefault(subject, Patterns.empty());
            onAll.add(patterns.literal().getOrDefault(Acl.WILDCARD, Grants.NONE));
        }
        if (((onAll.allowedBits | onAll.deniedBits) & bits) != 0) {
            return (onAll.deniedBits & bits) == 0;
        }
        for (Subject subject : subjects) {
            Patterns<Grants> patterns = bySubject.getOrDefault(subject, Patterns.empty());
            if (patterns.literal().entrySet().stream()
                            .anyMatch(each -> (each.getValue().allowedBits() & bits) != 0
                                    && !isDenied(subjects, bits, false, each.getKey()))
                    || patterns.prefixed().entrySet().stream()
                            .anyMatch(each -> (each.getValue().allowedBits() & bits) != 0
                                    && !isDenied(subjects, bits, true, each.getKey()))) {
                return true;
            }
        }
        return false;
    }

    /** Tells if ACLs deny an operation of {@code bits} for all names that {@code pattern} matches. */
    private boolean isDenied(Subject[] subjects, int bits, boolean isPrefix, String pattern) {
        for (Subject subject : subjects) {
            Patterns<Grants> patterns = bySubject.getOrDefault(subject, Patterns.empty());
            Grants exact = isPrefix ? null : patterns.literal().get(pattern);
            if (exact != null && (exact.deniedBits() & bits) != 0) {
                return true;
            }
            if (patterns.anyPrefixOf(pattern, grants -> (grants.deniedBits() & bits) != 0)) {
                return true;
            }
        }
        return false;
    }

    /** Two books are equal if they have the same ACLs under the same ids. */
    @Override
    public boolean equals(Object other) {
        return other instanceof AclBook book && byId.equals(book.byId);
    }

    @Override
    public int hashCode() {
        return byId.hashCode();
    }

    @Override
    public String toString() {
        return "AclBook" + byId;
    }
}
