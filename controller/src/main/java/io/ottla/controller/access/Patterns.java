package io.ottla.controller.access;

import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.pcollections.HashPMap;
import org.pcollections.HashTreePMap;
import org.pcollections.TreePMap;

/**
 * Maps the resource patterns of ACLs to values. Finds the patterns that match a name without trying them all.
 * Immutable.
 *
 * @param literal the values of patterns that match only one name; the pattern {@code *} matches all names
 * @param prefixed the values of patterns that match all names with this beginning
 */
record Patterns<V>(HashPMap<String, V> literal, TreePMap<String, V> prefixed) {

    static <V> Patterns<V> empty() {
        return new Patterns<>(HashTreePMap.empty(), TreePMap.empty());
    }

    boolean isEmpty() {
        return literal.isEmpty() && prefixed.isEmpty();
    }

    /** Returns the value of exactly this pattern; null if there is none. */
    V get(boolean isPrefix, String pattern) {
        return isPrefix ? prefixed.get(pattern) : literal.get(pattern);
    }

    /** @param value null to remove the pattern */
    Patterns<V> with(boolean isPrefix, String pattern, V value) {
        if (isPrefix) {
            return new Patterns<>(literal, value == null ? prefixed.minus(pattern) : prefixed.plus(pattern, value));
        }
        return new Patterns<>(value == null ? literal.minus(pattern) : literal.plus(pattern, value), prefixed);
    }

    /** Calls {@code found} with the value of each pattern that matches {@code name}. */
    void matching(String name, Consumer<V> found) {
        V exact = literal.get(name);
        if (exact != null) {
            found.accept(exact);
        }
        V all = name.equals(Acl.WILDCARD) ? null : literal.get(Acl.WILDCARD);
        if (all != null) {
            found.accept(all);
        }
        if (!prefixed.isEmpty()) {
            var _ = anyPrefixOf(name, value -> {
                found.accept(value);
                return false;
            });
        }
    }

    /**
     * Tells if a prefix of {@code name} has a value that passes the test. Begins with the longest prefix.
     *
     * <p>For example, the patterns are {@code ab} and {@code abba}, and the name is {@code abcd}. The first look-up
     * finds {@code abba}, the last pattern in sort order up to {@code abcd}. A pattern {@code abc} would come after
     * {@code abba}, so there is none. The next look-up is for {@code ab}, the common start of {@code abba} and
     * {@code abcd}.
     */
    boolean anyPrefixOf(String name, Predicate<V> test) {
        String rest = name;
        while (!rest.isEmpty()) {
            Map.Entry<String, V> nearest = prefixed.floorEntry(rest);
            if (nearest == null) {
                return false;
            }
            String pattern = nearest.getKey();
            int common = commonLength(rest, pattern);
            if (common == pattern.length()) {
                if (test.test(nearest.getValue())) {
                    return true;
                }
                common--;
            }
            rest = rest.substring(0, Math.max(0, common));
        }
        return false;
    }

    private static int commonLength(String a, String b) {
        int length = Math.min(a.length(), b.length());
        int i = 0;
        while (i < length && a.charAt(i) == b.charAt(i)) {
            i++;
        }
        return i;
    }
}
