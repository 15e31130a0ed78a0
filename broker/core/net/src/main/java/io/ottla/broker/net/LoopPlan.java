package io.ottla.broker.net;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Decides how many I/O loops serve connections. Loops wake each other for most answers, so fewer loops need less CPU
 * time. A busy loop gives half of its work to a light one or a new one. The last loop gives up all of it once another has
 * had room for a while. Pure.
 */
final class LoopPlan {
    /** Loads are parts of one core. */
    static final double BUSY = 0.6;

    static final double LIGHT = 0.3;
    static final int LIGHT_CHECKS = 20;

    enum Amount {
        HALF,
        ALL
    }

    record Move(int from, int to, Amount amount) {}

    private final int min;
    private final int max;
    private int serving;
    private int lightChecks;

    LoopPlan(int min, int max) {
        this.min = min;
        this.max = max;
        this.serving = min;
    }

    /** The number of loops, from the first on, that get new connections. */
    int serving() {
        return serving;
    }

    /** @param loads takes the index of a loop, and returns its load since the last call */
    List<Move> next(IntToDoubleFunction loads) {
        Comparator<Integer> byLoad = Comparator.comparingDouble(loads::applyAsDouble);
        List<Integer> loops = IntStream.range(0, serving).boxed().sorted(byLoad).toList();
        Iterator<Integer> light =
                loops.stream().filter(loop -> loads.applyAsDouble(loop) < LIGHT).iterator();
        List<Move> moves = new ArrayList<>();
        for (int loop : loops.reversed()) {
            if (loads.applyAsDouble(loop) > BUSY && (light.hasNext() || serving < max)) {
                moves.add(new Move(loop, light.hasNext() ? light.next() : serving++, Amount.HALF));
            }
        }
        int last = serving - 1;
        int heir = IntStream.range(0, last).boxed().min(byLoad).orElse(0);
        boolean isSpare =
                moves.isEmpty() && serving > min && loads.applyAsDouble(heir) + loads.applyAsDouble(last) < LIGHT;
        lightChecks = isSpare ? lightChecks + 1 : 0;
        if (lightChecks >= LIGHT_CHECKS) {
            serving--;
            moves.add(new Move(last, heir, Amount.ALL));
        }
        return moves;
    }
}
