package io.ottla.controller.access;

import java.util.ArrayList;
import java.util.List;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.TreePMap;

/**
 * Finds the address ranges that a principal's ACLs name and that contain a client's address. Immutable.
 *
 * <p>A search takes one look-up for each prefix length in use, however many ranges there are. For example, with ranges
 * of /8 and /24, a search for 10.1.2.3 looks up 10.0.0.0/8 and 10.1.2.0/24.
 */
final class RangeIndex {
    static final RangeIndex EMPTY = new RangeIndex(TreePMap.empty(), HashTreePMap.empty());

    /** The number of ACLs for each prefix length. */
    private final PMap<Integer, Integer> prefixLengths;

    /** The number of ACLs for each spelling of a range. For example, 10.0.0.0/8 may also be spelled 10.1.2.3/8. */
    private final PMap<Key, PMap<String, Integer>> spellings;

    private record Key(String principal, AddressRange range) {}

    private RangeIndex(PMap<Integer, Integer> prefixLengths, PMap<Key, PMap<String, Integer>> spellings) {
        this.prefixLengths = prefixLengths;
        this.spellings = spellings;
    }

    boolean isEmpty() {
        return spellings.isEmpty();
    }

    /**
     * Counts an ACL in or out. Ignores an ACL whose host is no valid range.
     *
     * @param change 1 for an added ACL, and -1 for a removed ACL
     */
    RangeIndex with(Acl acl, int change) {
        return AddressRange.parse(acl.host())
                .map(range -> with(new Key(acl.principal(), range), acl.host(), change))
                .orElse(this);
    }

    private RangeIndex with(Key key, String host, int change) {
        PMap<String, Integer> hosts = counted(spellings.getOrDefault(key, TreePMap.empty()), host, change);
        return new RangeIndex(
                counted(prefixLengths, key.range().prefixLength(), change),
                hosts.isEmpty() ? spellings.minus(key) : spellings.plus(key, hosts));
    }

    private static <K> PMap<K, Integer> counted(PMap<K, Integer> counts, K key, int change) {
        int count = counts.getOrDefault(key, 0) + change;
        return count == 0 ? counts.minus(key) : counts.plus(key, count);
    }

    /** Returns the principal's ranges that contain all of {@code addresses}, as the ACLs spell them. */
    List<String> hostsContaining(String principal, AddressRange addresses) {
        List<String> hosts = new ArrayList<>();
        for (int length : prefixLengths.keySet()) {
            if (length <= addresses.prefixLength()) {
                PMap<String, Integer> found = spellings.get(new Key(principal, addresses.widenedTo(length)));
                if (found != null) {
                    hosts.addAll(found.keySet());
                }
            }
        }
        return hosts;
    }
}
