package io.ottla.formats.protobuf.print;

import java.util.Comparator;
import java.util.List;

/** How much of the author's order a text keeps. */
public enum Style {
    /** Declarations of one kind keep their order, and types have short names. */
    PLAIN,
    /** Everything but the messages is sorted, and types have full names. */
    NORMALIZED;

    <T> List<T> arrange(List<T> items, Comparator<? super T> order) {
        return this == PLAIN ? items : items.stream().sorted(order).toList();
    }
}
