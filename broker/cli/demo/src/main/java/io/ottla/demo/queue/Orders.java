package io.ottla.demo.queue;

import java.util.List;
import java.util.stream.IntStream;

/** The orders of the demo, and the bank's answers to them. */
final class Orders {
    /** The broker gives an order up after this many attempts. */
    static final int ATTEMPTS = 5;

    static final List<String> ALL =
            IntStream.rangeClosed(1, 30).mapToObj(number -> "order-" + number).toList();

    /** The bank declines these until {@link #LUCKY_ATTEMPT}. */
    static final List<String> UNLUCKY = List.of("order-4", "order-11", "order-23");

    static final int LUCKY_ATTEMPT = 3;

    /** The bank always declines this one. */
    static final String HOPELESS = "order-13";

    private Orders() {}

    static boolean isDeclined(String order, int attempt) {
        return order.equals(HOPELESS) || (UNLUCKY.contains(order) && attempt < LUCKY_ATTEMPT);
    }
}
