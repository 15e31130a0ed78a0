package io.ottla.bench.soak.fault;

import io.ottla.bench.soak.cluster.Cluster;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;

/** Draws the faults of a run from a seed. Like cards, each is drawn once before any comes again. */
public final class Rounds {
    private static final int SECOND_FAULT_ONE_IN = 3;

    private final List<FaultKind> kinds;
    private final Random random;
    private final int steadyNode;
    private final List<FaultKind> deck = new ArrayList<>();

    public Rounds(List<FaultKind> kinds, long seed) {
        this.kinds = List.copyOf(kinds);
        // Random begins alike for seeds that are close.
        random = new Random(new SplittableRandom(seed).nextLong());
        steadyNode = pick(Cluster.IDS);
    }

    /** The node that can be spared from restarts, since they would hide its leaks. */
    public static int steadyNode(long seed) {
        return new Rounds(List.of(), seed).steadyNode;
    }

    int steadyNode() {
        return steadyNode;
    }

    /** Returns empty for a run without faults. */
    public Optional<Round> next(boolean sparesSteadyNode) {
        if (deck.isEmpty()) {
            deck.addAll(kinds);
            Collections.shuffle(deck, random);
        }
        if (deck.isEmpty()) {
            return Optional.empty();
        }
        List<Integer> mortal = Cluster.IDS.stream()
                .filter(id -> !sparesSteadyNode || id != steadyNode)
                .toList();
        FaultKind kind = deck.removeLast();
        int node = pick(victims(kind, mortal));
        List<FaultKind> seconds =
                kinds.stream().filter(FaultKind.SECOND::contains).toList();
        Optional<Round> meanwhile = Optional.empty();
        if (random.nextInt(SECOND_FAULT_ONE_IN) == 0 && !seconds.isEmpty() && !FaultKind.ALONE.contains(kind)) {
            FaultKind second = pick(seconds);
            int other = pick(
                    victims(second, mortal).stream().filter(id -> id != node).toList());
            meanwhile = Optional.of(new Round(second, other, Optional.empty(), mortal, random.nextLong()));
        }
        return Optional.of(new Round(kind, node, meanwhile, mortal, random.nextLong()));
    }

    private static List<Integer> victims(FaultKind kind, List<Integer> mortal) {
        return kind.harm() == Harm.DISTURBS ? Cluster.IDS : mortal;
    }

    /** Takes one number for any size, so that the later faults stay the same when the steady node is spared. */
    private <T> T pick(List<T> choices) {
        return choices.get((int) (random.nextDouble() * choices.size()));
    }
}
