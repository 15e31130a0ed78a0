package io.ottla.demo.queue;

import io.ottla.demo.plot.Check;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** The attempts that workers have reported, and the checks of the result. */
public final class OrderBook {
    private final List<Attempt> attempts = new ArrayList<>();

    public void add(Attempt attempt) {
        attempts.add(attempt);
    }

    /** True if each stage has reported all orders that can be paid, and the last attempt at the other one. */
    public boolean isComplete() {
        return Stream.of(Stage.values())
                        .allMatch(stage ->
                                payable().allMatch(order -> at(stage, order).anyMatch(Attempt::isDone)))
                && at(Stage.PAYMENT, Orders.HOPELESS).count() >= Orders.ATTEMPTS;
    }

    /**
     * @param orphan the order that the killed packer had taken
     * @param sent the orders in the last topic
     * @param dead the orders in the dead-letter topic
     */
    public List<Check> judge(String orphan, List<String> sent, List<String> dead) {
        return List.of(
                check(
                        "each paid order was sent once",
                        sent.stream().sorted().toList(),
                        payable().sorted().toList()),
                check(
                        "declined payments were tried until they passed",
                        Orders.UNLUCKY.stream()
                                .flatMap(order -> successes(Stage.PAYMENT, order))
                                .toList(),
                        Collections.nCopies(Orders.UNLUCKY.size(), Orders.LUCKY_ATTEMPT)),
                check(
                        "the order of the killed worker went to another",
                        successes(Stage.PACKING, orphan).toList(),
                        List.of(2)),
                check("the hopeless order is the only dead letter", dead, List.of(Orders.HOPELESS)));
    }

    private static Check check(String what, List<?> found, List<?> expected) {
        boolean holds = found.equals(expected);
        return new Check(what, holds, holds ? "" : found + " instead of " + expected);
    }

    private Stream<Integer> successes(Stage stage, String order) {
        return at(stage, order).filter(Attempt::isDone).map(Attempt::number);
    }

    private Stream<Attempt> at(Stage stage, String order) {
        return attempts.stream()
                .filter(attempt -> attempt.stage() == stage && attempt.order().equals(order));
    }

    private static Stream<String> payable() {
        return Orders.ALL.stream().filter(order -> !order.equals(Orders.HOPELESS));
    }
}
