package io.ottla.testkit;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Divides the cases of a slow test among several runs. {@code -Dottla.portion=2/4} selects the second of four. */
public final class Portion {
    private Portion() {}

    /** Returns the cases of this run. Without the option, these are all. */
    public static <T> Stream<T> of(Stream<T> cases) {
        return of(cases.toList(), System.getProperty("ottla.portion", "1/1"));
    }

    public static <T> Stream<T> of(List<T> cases, String portion) {
        String[] numbers = portion.split("/", 2);
        int first = Integer.parseInt(numbers[0]) - 1;
        int count = Integer.parseInt(numbers[1]);
        return IntStream.iterate(first, index -> index < cases.size(), index -> index + count)
                .mapToObj(cases::get);
    }
}
