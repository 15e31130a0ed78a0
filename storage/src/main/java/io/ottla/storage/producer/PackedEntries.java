package io.ottla.storage.producer;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The entries of a snapshot, as a view of packed producers. It is fast when read in order. Any thread may read it. */
final class PackedEntries extends AbstractList<ProducerSnapshot.Entry> {
    private static final OpenPage BEFORE_FIRST = new OpenPage(-1, 0, List.of());

    private final PackedProducers producers;
    /** True if the producers hold no more than their entries tell. */
    private final boolean isRestored;

    private volatile OpenPage lastRead = BEFORE_FIRST;

    private record OpenPage(int number, int firstIndex, List<ProducerState> states) {}

    private PackedEntries(PackedProducers producers, boolean isRestored) {
        this.producers = producers;
        this.isRestored = isRestored;
    }

    static PackedEntries of(PackedProducers producers) {
        return new PackedEntries(producers, false);
    }

    static PackedEntries of(PackedProducers.Builder builder) {
        return new PackedEntries(builder.build(), true);
    }

    /** The producers as they are known from these entries alone. */
    static PackedProducers restore(List<ProducerSnapshot.Entry> entries) {
        if (entries instanceof PackedEntries packed && packed.isRestored) {
            return packed.producers;
        }
        PackedProducers.Builder builder = new PackedProducers.Builder();
        entries.forEach(builder::add);
        return builder.build();
    }

    Optional<ProducerSnapshot.Entry> find(long producerId) {
        return Optional.ofNullable(producers.find(producerId)).map(ProducerState::toSnapshot);
    }

    @Override
    public ProducerSnapshot.Entry get(int index) {
        Objects.checkIndex(index, size());
        OpenPage last = lastRead;
        OpenPage page = index < last.firstIndex() ? BEFORE_FIRST : last;
        while (index >= page.firstIndex() + page.states().size()) {
            int number = page.number() + 1;
            page = new OpenPage(
                    number,
                    page.firstIndex() + page.states().size(),
                    producers.page(number).unpack());
            lastRead = page;
        }
        return page.states().get(index - page.firstIndex()).toSnapshot();
    }

    @Override
    public int size() {
        return producers.size();
    }
}
