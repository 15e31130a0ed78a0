package io.ottla.broker.coordinator.regex;

import java.util.AbstractList;

/** For tests: names that count how often one of them is read. */
public final class CountedNames extends AbstractList<String> {
    private final String prefix;
    private final int size;
    private int reads;

    public CountedNames(String prefix, int size) {
        this.prefix = prefix;
        this.size = size;
    }

    public int reads() {
        return reads;
    }

    @Override
    public String get(int index) {
        reads++;
        return prefix + index;
    }

    @Override
    public int size() {
        return size;
    }
}
