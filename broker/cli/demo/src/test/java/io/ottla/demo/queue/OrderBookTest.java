package io.ottla.demo.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.demo.plot.Check;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each check of the queue demo fails for its own fault. */
class OrderBookTest {
    private static final String ORPHAN = "order-1";

    private final OrderBook book = new OrderBook();
    private final List<String> sent = new ArrayList<>(Orders.ALL);
    private final List<String> dead = new ArrayList<>(List.of(Orders.HOPELESS));

    @BeforeEach
    void playWithoutFaults() {
        sent.removeAll(dead);
        Orders.UNLUCKY.forEach(order -> book.add(new Attempt(Stage.PAYMENT, "w", order, Orders.LUCKY_ATTEMPT, true)));
        book.add(new Attempt(Stage.PACKING, "w", ORPHAN, 2, true));
    }

    private List<Boolean> verdicts() {
        return book.judge(ORPHAN, sent, dead).stream().map(Check::holds).toList();
    }

    @Test
    void aLostOrderAndAMissingLetterAreFound() {
        sent.removeLast();
        dead.clear();
        assertThat(verdicts()).containsExactly(false, true, true, false);
    }

    @Test
    void workThatIsDoneTwiceIsFound() {
        book.add(new Attempt(Stage.PAYMENT, "w", Orders.UNLUCKY.getFirst(), 4, true));
        book.add(new Attempt(Stage.PACKING, "w", ORPHAN, 3, true));
        assertThat(verdicts()).containsExactly(true, false, false, true);
    }
}
