package io.ottla.formats.protobuf.print;

import java.util.Comparator;
import java.util.List;

/** How much of the author's order a text keeps. */
public enum Style {
    /** Declarations of one kind keep their order, and types have short names. */
    PLAIN,
    /** Like {@link #PLAIN}, but a map is a repeated field and a message, as Java's serializer writes it. */
    WITH_ENTRIES,
    /** Like {@link #PLAIN}, but maps stand before messages, as in other registries. That can change the indexes. */
    MAPS_FIRST,
    /** Everything but the messages is sorted, and types have full names. */
    NORMALIZED;

    <T> List<T> arrange(List<T> items, Comparator<? super T> order) {
        return this == NORMALIZED ? items.stream().sorted(order).toList() : items;
    }
}
