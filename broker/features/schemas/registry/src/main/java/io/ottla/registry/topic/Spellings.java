package io.ottla.registry.topic;

import java.util.List;
import java.util.stream.Stream;
import org.pcollections.PMap;
import org.pcollections.PSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The bytes of the keys whose last record has a value. Compaction goes by those bytes, and registries order a key's
 * fields differently. So a deletion needs a tombstone for each spelling, or its schema comes back after compaction.
 *
 * @param unfinished the deleted keys that still have a value in the topic
 */
record Spellings(PMap<Key, List<String>> byKey, PSet<Key> unfinished) {
    static final Spellings NONE = new Spellings(TreePMap.empty(), TreePSet.empty());

    List<String> of(Key key) {
        return byKey.getOrDefault(key, List.of());
    }

    Spellings withValue(Key key, String spelling) {
        List<String> all =
                Stream.concat(of(key).stream(), Stream.of(spelling)).distinct().toList();
        return new Spellings(byKey.plus(key, all), unfinished.minus(key));
    }

    /** @param spelling that of the deleting record's key, which may belong to another key */
    Spellings withDeleted(Key key, String spelling) {
        List<String> left =
                of(key).stream().filter(other -> !other.equals(spelling)).toList();
        return left.isEmpty()
                ? new Spellings(byKey.minus(key), unfinished.minus(key))
                : new Spellings(byKey.plus(key, left), unfinished.plus(key));
    }
}
