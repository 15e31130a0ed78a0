package io.ottla.registry.image;

import java.util.stream.Stream;
import org.pcollections.PMap;
import org.pcollections.TreePMap;

/** Finds versions by something that they have. Several may share it, and are ordered by the offsets of their records. */
record Index(PMap<Term, TreePMap<Long, VersionKey>> holders) {
    static final Index EMPTY = new Index(TreePMap.empty());

    Stream<VersionKey> newestFirst(Term term) {
        return of(term).descendingMap().values().stream();
    }

    Index with(Term term, long offset, VersionKey version) {
        return new Index(holders.plus(term, of(term).plus(offset, version)));
    }

    Index without(Term term, long offset) {
        TreePMap<Long, VersionKey> left = of(term).minus(offset);
        return new Index(left.isEmpty() ? holders.minus(term) : holders.plus(term, left));
    }

    private TreePMap<Long, VersionKey> of(Term term) {
        return holders.getOrDefault(term, TreePMap.empty());
    }
}
