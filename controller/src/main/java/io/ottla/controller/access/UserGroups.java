package io.ottla.controller.access;

import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.WeakHashMap;

/**
 * The groups that a client's token names, such as {@code payments}. An ACL for {@code Group:payments} applies to each
 * such client. These are groups of users, and have nothing to do with consumer groups. Thread-safe, and never changes.
 */
public final class UserGroups {
    public static final UserGroups NONE = new UserGroups(List.of(), "");

    /** The beginning of a principal that names a group. */
    public static final String PREFIX = "Group:";

    /** The most groups of one client. Microsoft Entra ID puts up to 200 into a token. */
    public static final int COUNT_MAX = 1_000;

    /** The longest name of a group, which may be a whole name from LDAP. */
    public static final int NAME_CHARS_MAX = 512;

    /** A text in a list, without its characters. */
    private static final int NAME_BYTES = 48;

    /** All logins with the same groups share one object, for as long as any of them keeps it. */
    private static final Map<UserGroups, WeakReference<UserGroups>> SHARED =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** Sorted, and each name once. */
    private final List<String> names;

    private final String fingerprint;
    private final long heapBytes;

    /** The last result of {@link #namedIn}. A request for all topics asks once for each topic. */
    private volatile Named named = new Named(Map.of(), List.of());

    private record Named(Map<String, Integer> inAcls, List<String> principals) {}

    private UserGroups(List<String> names, String fingerprint) {
        this.names = names;
        this.fingerprint = fingerprint;
        long bytes = 0;
        for (String name : names) {
            bytes += NAME_BYTES + 2L * name.length();
        }
        this.heapBytes = bytes;
    }

    public static UserGroups of(Collection<String> given) {
        List<String> names = List.copyOf(new TreeSet<>(given));
        if (names.isEmpty()) {
            return NONE;
        }
        UserGroups made = new UserGroups(names, fingerprintOf(names));
        while (true) {
            // The map forgets an object together with its reference, so the next round finds none.
            UserGroups shared = SHARED.computeIfAbsent(made, WeakReference::new).get();
            if (shared != null) {
                return shared;
            }
        }
    }

    private static String fingerprintOf(List<String> names) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (String name : names) {
                ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + Character.BYTES * name.length());
                bytes.putInt(name.length()).asCharBuffer().put(name);
                digest.update(bytes.array());
            }
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** In alphabetical order, without {@link #PREFIX}. */
    public List<String> names() {
        return names;
    }

    public boolean isEmpty() {
        return names.isEmpty();
    }

    public long heapBytes() {
        return heapBytes;
    }

    /** A short text that only the same groups have. A cache keeps it in place of the names. */
    public String fingerprint() {
        return fingerprint;
    }

    /** Tells if a principal, such as {@code Group:payments}, is one of these groups. */
    boolean include(String principal) {
        if (!principal.startsWith(PREFIX)) {
            return false;
        }
        String name = principal.substring(PREFIX.length());
        return Collections.binarySearch(names, name) >= 0 || Collections.binarySearch(names, "/" + name) >= 0;
    }

    /** Keycloak names a group by its path, such as {@code /payments}. A principal may leave the first slash out. */
    private static List<String> principalsOf(String name) {
        return name.startsWith("/") ? List.of(PREFIX + name, PREFIX + name.substring(1)) : List.of(PREFIX + name);
    }

    /**
     * Returns the principals of the groups that have ACLs. So a check costs nothing for a client's other groups.
     *
     * @param inAcls immutable; its keys are the principals of all groups with ACLs
     */
    @SuppressWarnings("ReferenceEquality") // Comparing the entries would cost as much as the search.
    List<String> namedIn(Map<String, Integer> inAcls) {
        if (names.isEmpty()) {
            return List.of();
        }
        Named last = named;
        if (last.inAcls() != inAcls) {
            last = new Named(
                    inAcls,
                    names.stream()
                            .flatMap(name -> principalsOf(name).stream())
                            .filter(inAcls::containsKey)
                            .toList());
            named = last;
        }
        return last.principals();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof UserGroups that && fingerprint.equals(that.fingerprint);
    }

    @Override
    public int hashCode() {
        return fingerprint.hashCode();
    }

    @Override
    public String toString() {
        return names.toString();
    }
}
