package io.ottla.broker.shard;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Sends one request to several shards and collects their answers. Each item goes to the shard that owns it. The items
 * of one shard travel in one message. The shard answers each item at once or later.
 *
 * <p>In the end, the <em>home</em> shard gets all answers, in the order of the items. The home is the shard of the
 * first item, or the shard that the caller is on.
 *
 * <pre>
 *   items      a  b  c  d                 answers   A  B  C  D
 *              │  │  │  │                           ▲  ▲  ▲  ▲
 *   shard 0 ◄──┴──┼──┘  │   (home)  ────────────────┴──┼──┘  │   counts the parts down
 *   shard 1 ◄─────┴─────┘   ──── «part done» ──► home ─┴─────┘
 * </pre>
 *
 * <p>The list of answers needs no lock. Each shard writes only the places of its own items. Then it sends a message to
 * the home shard.
 */
public final class Gather<A> {
    /** So many items usually take a few milliseconds. A step of costly items ends earlier. */
    private static final int STEP_ITEMS = 1_000;

    private final List<A> answers;
    private final Ending<A> ending;
    private Shard home;
    private int partsLeft;

    /** Handles the items of one shard. Each item of {@code part} must be answered once, now or later. */
    @FunctionalInterface
    public interface Work<A> {
        void start(ShardTurn turn, Part<A> part);
    }

    /** Handles one item, which must be answered once, now or later. */
    @FunctionalInterface
    public interface ItemWork<A> {
        void start(ShardTurn turn, Part<A> part, int place);
    }

    /**
     * Handles a shard's items in steps, with the shard's other work between them. Later requests can overtake the later
     * steps.
     */
    public static <A> Work<A> inSteps(ItemWork<A> work) {
        return (turn, part) -> step(work, turn, part, 0);
    }

    private static <A> void step(ItemWork<A> work, ShardTurn turn, Part<A> part, int firstIndex) {
        long endMs = turn.exactSteadyMs() + Shard.BURST_MS_MAX;
        int index = firstIndex;
        do {
            work.start(turn, part, part.place(index++));
        } while (index < part.size && index < firstIndex + STEP_ITEMS && turn.exactSteadyMs() < endMs);
        int endIndex = index;
        if (endIndex < part.size) {
            part.shard.sendEvenIfFull(new PartMessage<>(part, (later, same) -> step(work, later, same, endIndex)));
        }
    }

    /** The items of one shard. Belongs to that shard. */
    public static final class Part<A> {
        private final Gather<A> gather;
        private final Shard shard;
        private int[] places = new int[4];
        private int size;
        private int left;

        private Part(Gather<A> gather, Shard shard) {
            this.gather = gather;
            this.shard = shard;
        }

        public int size() {
            return size;
        }

        /** An item's place in the whole list of items; {@code index} is its place in this part. */
        public int place(int index) {
            return places[index];
        }

        public Shard shard() {
            return shard;
        }

        /**
         * True if an item is answered. From then on, do not use the request's memory for it. This memory may have been
         * released.
         */
        public boolean isAnswered(int place) {
            return gather.answers.get(place) != null;
        }

        /** Answers one item. Only the first answer counts. */
        public void answer(int place, A answer) {
            if (gather.answers.get(place) == null) {
                gather.answers.set(place, answer);
                left--;
                if (left == 0) {
                    gather.partDone(shard);
                }
            }
        }

        /**
         * Sends the part to its shard. If the shard is overloaded, the items get their substitute answers. An exception
         * would fail the whole request, although other shards may already work on their parts.
         */
        private void send(Work<A> work) {
            try {
                shard.send(new PartMessage<>(this, work));
            } catch (ShardOverloadedException overloaded) {
                breakDown();
            }
        }

        private void breakDown() {
            for (int index = 0; index < size; index++) {
                answer(places[index], gather.ending.instead().apply(places[index]));
            }
        }

        private void add(int place) {
            if (size == places.length) {
                places = Arrays.copyOf(places, 2 * size);
            }
            places[size] = place;
            size++;
            left++;
        }
    }

    private Gather(int size, Ending<A> ending) {
        this.answers = new ArrayList<>(Collections.nCopies(size, null));
        this.ending = ending;
    }

    /**
     * The steps that end the work.
     *
     * @param whenAll called on the home shard with all answers
     * @param instead gets the place of an item that its shard could not handle, and returns a substitute answer
     * @param onFailure called when {@code whenAll} throws
     */
    public record Ending<A>(Consumer<List<A>> whenAll, IntFunction<A> instead, Consumer<Throwable> onFailure) {}

    /**
     * Sends the items to their shards. Called from any thread.
     *
     * @param items at least one; the shard of the first is the home
     * @throws ShardOverloadedException when the home shard can take no more messages
     */
    public static <I, A> void start(List<I> items, Function<I, Shard> owner, Work<A> work, Ending<A> ending) {
        Gather<A> gather = new Gather<>(items.size(), ending);
        List<Part<A>> parts = gather.partition(items, owner);
        gather.home = parts.getFirst().shard;
        gather.partsLeft = parts.size();
        parts.getFirst().shard.send(new PartMessage<>(parts.getFirst(), work));
        for (int index = 1; index < parts.size(); index++) {
            parts.get(index).send(work);
        }
    }

    /**
     * Sends the items to their shards, for a caller that is on a shard. That shard is the home, and handles its own
     * items before this returns.
     */
    public static <I, A> void startAt(
            Home here, List<I> items, Function<I, Shard> owner, Work<A> work, Ending<A> ending) {
        Gather<A> gather = new Gather<>(items.size(), ending);
        List<Part<A>> parts = gather.partition(items, owner);
        gather.home = here.shard();
        gather.partsLeft = parts.size();
        for (Part<A> part : parts) {
            if (part.shard == here.shard()) {
                work.start(here.turn(), part);
            } else {
                part.send(work);
            }
        }
    }

    /** The shard that the caller is on, and its turn. */
    public record Home(Shard shard, ShardTurn turn) {}

    private <I> List<Part<A>> partition(List<I> items, Function<I, Shard> owner) {
        List<Part<A>> parts = new ArrayList<>(2);
        for (int place = 0; place < items.size(); place++) {
            Shard shard = owner.apply(items.get(place));
            partOf(parts, shard).add(place);
        }
        return parts;
    }

    /** There are about as many shards as cores, so searching the parts is cheaper than a map. */
    private Part<A> partOf(List<Part<A>> parts, Shard shard) {
        for (Part<A> part : parts) {
            if (part.shard == shard) {
                return part;
            }
        }
        Part<A> part = new Part<>(this, shard);
        parts.add(part);
        return part;
    }

    /** Reports a part to the home shard, even if the home's inbox is full. */
    private void partDone(Shard shard) {
        if (shard == home) {
            countDown();
        } else {
            home.sendEvenIfFull(turn -> countDown());
        }
    }

    private void countDown() {
        partsLeft--;
        if (partsLeft == 0) {
            try {
                ending.whenAll().accept(answers);
            } catch (RuntimeException e) {
                ending.onFailure().accept(e);
            }
        }
    }

    private static final class PartMessage<A> implements ShardMessage {
        private final Part<A> part;
        private final Work<A> work;
        private ShardTurn turn;

        private PartMessage(Part<A> part, Work<A> work) {
            this.part = part;
            this.work = work;
        }

        @Override
        public void deliver(ShardTurn inTurn) {
            turn = inTurn;
            work.start(inTurn, part);
        }

        /**
         * Gives the unanswered items their substitute answers. If the message was delivered, the answers wait for the
         * end of the burst, which is the group of messages that the shard is handling. Until then, the shard may still
         * write batches from the request's memory to its logs. The last item's answer releases this memory.
         */
        @Override
        public void failed(Throwable cause) {
            if (turn == null) {
                part.breakDown();
            } else {
                turn.atEndOfBurst(end -> part.breakDown());
            }
        }
    }
}
