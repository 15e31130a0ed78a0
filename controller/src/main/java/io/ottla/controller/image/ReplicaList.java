package io.ottla.controller.image;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * An ordered list of broker ids. Immutable, and much smaller than a list of {@link Integer}, which matters with very
 * many partitions.
 */
public final class ReplicaList {
    public static final ReplicaList EMPTY = new ReplicaList(new int[0]);

    private final int[] ids;

    private ReplicaList(int[] ids) {
        this.ids = ids;
    }

    public static ReplicaList of(int... ids) {
        return ids.length == 0 ? EMPTY : new ReplicaList(ids.clone());
    }

    public static ReplicaList from(List<Integer> ids) {
        if (ids.isEmpty()) {
            return EMPTY;
        }
        int[] copy = new int[ids.size()];
        for (int index = 0; index < copy.length; index++) {
            copy[index] = ids.get(index);
        }
        return new ReplicaList(copy);
    }

    public int size() {
        return ids.length;
    }

    public boolean isEmpty() {
        return ids.length == 0;
    }

    public int get(int index) {
        return ids[index];
    }

    /** The index of {@code id}; -1 when the list lacks it. */
    public int indexOf(int id) {
        for (int index = 0; index < ids.length; index++) {
            if (ids[index] == id) {
                return index;
            }
        }
        return -1;
    }

    public boolean contains(int id) {
        return indexOf(id) >= 0;
    }

    public boolean containsAll(ReplicaList others) {
        for (int id : others.ids) {
            if (!contains(id)) {
                return false;
            }
        }
        return true;
    }

    /** A list of the ids that pass {@code test}, in the same order. */
    public ReplicaList filter(IntPredicate test) {
        int[] kept = new int[ids.length];
        int count = 0;
        for (int id : ids) {
            if (test.test(id)) {
                kept[count++] = id;
            }
        }
        return count == ids.length ? this : of(Arrays.copyOf(kept, count));
    }

    public ReplicaList without(int id) {
        return contains(id) ? filter(other -> other != id) : this;
    }

    /** A list of these ids, followed by those of {@code others} that are missing here. */
    public ReplicaList union(ReplicaList others) {
        List<Integer> all = toList();
        for (int id : others.ids) {
            if (!all.contains(id)) {
                all.add(id);
            }
        }
        return all.size() == ids.length ? this : from(all);
    }

    /** A list of the same ids in ascending order. */
    public ReplicaList sorted() {
        int[] copy = ids.clone();
        Arrays.sort(copy);
        return new ReplicaList(copy);
    }

    /** A new, modifiable list. */
    public List<Integer> toList() {
        List<Integer> list = new ArrayList<>(ids.length);
        for (int id : ids) {
            list.add(id);
        }
        return list;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ReplicaList that && Arrays.equals(ids, that.ids);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(ids);
    }

    @Override
    public String toString() {
        return Arrays.toString(ids);
    }
}
