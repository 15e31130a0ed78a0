package io.ottla.storage.producer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Producers in {@linkplain ProducerPage pages}, sorted by id. One takes about 22 bytes, a tenth of its objects.
 * Immutable: a change returns a new instance that shares all other pages. So a snapshot copies no producers, and another
 * thread can read it.
 */
final class PackedProducers {
    static final PackedProducers NONE = new PackedProducers(List.of());

    private final ProducerPage[] pages;
    private final int size;
    private final long heapBytes;

    private PackedProducers(List<ProducerPage> pages) {
        this.pages = pages.toArray(ProducerPage[]::new);
        int count = 0;
        long bytes = 0;
        for (ProducerPage page : this.pages) {
            count += page.count;
            bytes += page.heapBytes();
        }
        this.size = count;
        this.heapBytes = bytes;
    }

    /** Packs the entries of a snapshot as they come, in any order. Of two with the same id, the later one counts. */
    static final class Builder {
        private static final int UNPACKED_MAX = 8_192;

        private final List<ProducerState> unpacked = new ArrayList<>();
        private PackedProducers packed = NONE;

        void add(ProducerSnapshot.Entry entry) {
            unpacked.add(ProducerState.restore(entry));
            if (unpacked.size() == UNPACKED_MAX) {
                packed = build();
                unpacked.clear();
            }
        }

        PackedProducers build() {
            return packed.with(unpacked);
        }
    }

    int size() {
        return size;
    }

    long heapBytes() {
        return heapBytes;
    }

    int pageCount() {
        return pages.length;
    }

    ProducerPage page(int index) {
        return pages[index];
    }

    /** Returns a copy of the producer's state, or null. */
    ProducerState find(long producerId) {
        int low = 0;
        int high = pages.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (pages[middle].lastId < producerId) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low == pages.length ? null : pages[low].find(producerId);
    }

    boolean hasPage(Predicate<ProducerPage> wanted) {
        return Stream.of(pages).anyMatch(wanted);
    }

    /** Copies of the states in the pages that pass the test, sorted by id. */
    Stream<ProducerState> statesIn(Predicate<ProducerPage> searched) {
        return Stream.of(pages).filter(searched).flatMap(page -> page.unpack().stream());
    }

    /** Adds states, each of which replaces an earlier one with its id. */
    PackedProducers with(Collection<ProducerState> states) {
        if (states.isEmpty()) {
            return this;
        }
        List<ProducerState> added = latestById(new ArrayList<>(states));
        List<ProducerPage> result = new ArrayList<>(pages.length + 1);
        int next = 0;
        for (int i = 0; i < pages.length; i++) {
            int first = next;
            while (next < added.size()
                    && (i + 1 == pages.length || added.get(next).producerId() < pages[i + 1].firstId)) {
                next++;
            }
            if (first == next) {
                result.add(pages[i]);
            } else {
                List<ProducerState> merged = pages[i].unpack();
                merged.addAll(added.subList(first, next));
                paginate(latestById(merged), result);
            }
        }
        paginate(added.subList(next, added.size()), result);
        return new PackedProducers(result);
    }

    /**
     * Removes the producers that pass the test {@code removed}, from the pages that pass the test {@code searched}.
     *
     * @param pagesMax the search ends when it has changed so many pages
     */
    PackedProducers without(Predicate<ProducerPage> searched, Predicate<ProducerState> removed, int pagesMax) {
        List<ProducerPage> result = new ArrayList<>(pages.length);
        int changed = 0;
        for (ProducerPage page : pages) {
            List<ProducerState> states = changed < pagesMax && searched.test(page) ? page.unpack() : null;
            if (states != null && states.removeIf(removed)) {
                paginate(states, result);
                changed++;
            } else {
                result.add(page);
            }
        }
        return changed == 0 ? this : new PackedProducers(result);
    }

    /** Sorts {@code states}, and returns the last one of each id. */
    private static List<ProducerState> latestById(List<ProducerState> states) {
        states.sort(Comparator.comparingLong(ProducerState::producerId));
        List<ProducerState> latest = new ArrayList<>(states.size());
        for (ProducerState state : states) {
            if (!latest.isEmpty() && latest.getLast().producerId() == state.producerId()) {
                latest.removeLast();
            }
            latest.add(state);
        }
        return latest;
    }

    /** Makes pages of equal size, so that a page that overflows leaves no tiny one. */
    private static void paginate(List<ProducerState> states, List<ProducerPage> result) {
        int from = 0;
        for (int left = Math.ceilDiv(states.size(), ProducerPage.PRODUCERS_MAX); left > 0; left--) {
            int to = from + (states.size() - from) / left;
            result.add(new ProducerPage(states.subList(from, to)));
            from = to;
        }
    }
}
