package io.ottla.controller.balance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Hands out the moves of a plan, so that no broker has many copies to send or receive at once. The end of a move makes
 * room for the next. Moves between the same brokers wait in one lane, so a turn looks at lanes, and not at all moves.
 */
public final class MoveQueue {
    private static final int PARTITIONS_A_BROKER_MAX = 10;
    private static final int MOVES_MAX = 200;

    private final Deque<Lane> lanes = new ArrayDeque<>();
    private final Set<Move> running = new LinkedHashSet<>();
    private final Map<Integer, Integer> copies = new HashMap<>();

    private record Lane(List<Integer> brokers, Deque<Move> waiting) {}

    public MoveQueue(List<Move> moves) {
        Map<List<Integer>, Deque<Move>> byBrokers = new LinkedHashMap<>();
        moves.forEach(move -> byBrokers
                .computeIfAbsent(busyWith(move), any -> new ArrayDeque<>())
                .add(move));
        byBrokers.forEach((brokers, waiting) -> lanes.add(new Lane(brokers, waiting)));
    }

    /** The brokers that receive a copy, and the one that sends it. */
    private static List<Integer> busyWith(Move move) {
        List<Integer> busy = new ArrayList<>(move.added());
        if (!busy.isEmpty()) {
            busy.add(move.from().getFirst());
        }
        return busy;
    }

    /** Returns the moves that may begin now. They count as running until their {@link #end}. */
    public List<Move> next() {
        List<Move> next = new ArrayList<>();
        int blockedInRow = 0;
        while (blockedInRow < lanes.size() && running.size() < MOVES_MAX) {
            Lane lane = lanes.removeFirst();
            if (hasRoom(lane)) {
                Move move = lane.waiting().removeFirst();
                lane.brokers().forEach(id -> copies.merge(id, 1, Integer::sum));
                running.add(move);
                next.add(move);
                blockedInRow = 0;
            } else {
                blockedInRow++;
            }
            if (!lane.waiting().isEmpty()) {
                lanes.addLast(lane);
            }
        }
        return next;
    }

    private boolean hasRoom(Lane lane) {
        for (Integer id : lane.brokers()) {
            if (copies.getOrDefault(id, 0) >= PARTITIONS_A_BROKER_MAX) {
                return false;
            }
        }
        return true;
    }

    public void end(List<Move> moves) {
        for (Move move : moves) {
            running.remove(move);
            busyWith(move).forEach(id -> copies.merge(id, -1, Integer::sum));
        }
    }

    /** Drops the moves that have not been handed out. */
    public void dropWaiting() {
        lanes.clear();
    }

    public List<Move> running() {
        return List.copyOf(running);
    }

    /** True if no move waits, and none runs. */
    public boolean isEmpty() {
        return lanes.isEmpty() && running.isEmpty();
    }
}
