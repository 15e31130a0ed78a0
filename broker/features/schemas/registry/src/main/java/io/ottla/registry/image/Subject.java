package io.ottla.registry.image;

import java.util.Optional;
import java.util.stream.Stream;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The versions of one subject, also the soft-deleted ones.
 *
 * @param idsAndNumbers has each version's id in the upper half of a long, and its number in the lower
 */
public record Subject(TreePMap<Integer, Version> byNumber, TreePSet<Long> idsAndNumbers) {
    static final Subject EMPTY = new Subject(TreePMap.empty(), TreePSet.empty());

    public boolean isEmpty() {
        return byNumber.isEmpty();
    }

    public Optional<Version> version(int number) {
        return Optional.ofNullable(byNumber.get(number));
    }

    public Stream<Version> oldestFirst() {
        return byNumber.values().stream();
    }

    public Stream<Version> newestFirst() {
        return byNumber.descendingMap().values().stream();
    }

    /** The newest version that is not deleted. */
    public Optional<Version> latest() {
        return newestFirst().filter(Version::isLive).findFirst();
    }

    /** The highest number, also of a soft-deleted version; 0 without any. */
    public int highestNumber() {
        return byNumber.isEmpty() ? 0 : byNumber.lastKey();
    }

    /** The newest version with this id. */
    public Optional<Version> withId(int id) {
        Long found = idsAndNumbers.floor(pair(id, Integer.MAX_VALUE));
        return found != null && found >> Integer.SIZE == id ? version(found.intValue()) : Optional.empty();
    }

    /** @param version is new, or has the id of the one that it replaces */
    Subject with(Version version) {
        return new Subject(
                byNumber.plus(version.number(), version), idsAndNumbers.plus(pair(version.id(), version.number())));
    }

    Subject without(Version version) {
        return new Subject(byNumber.minus(version.number()), idsAndNumbers.minus(pair(version.id(), version.number())));
    }

    private static long pair(int id, int number) {
        return (long) id << Integer.SIZE | number;
    }
}
