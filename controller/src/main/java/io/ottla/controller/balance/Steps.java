package io.ottla.controller.balance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Divides a plan into steps, so that no broker has many copies to send or receive at once. */
public final class Steps {
    private static final int PARTITIONS_A_BROKER_MAX = 10;
    private static final int MOVES_MAX = 200;

    private Steps() {}

    public static List<List<Move>> of(List<Move> moves) {
        List<List<Move>> steps = new ArrayList<>();
        Deque<Move> left = new ArrayDeque<>(moves);
        while (!left.isEmpty()) {
            steps.add(takeStep(left));
        }
        return steps;
    }

    private static List<Move> takeStep(Deque<Move> left) {
        List<Move> step = new ArrayList<>();
        Map<Integer, Integer> copies = new HashMap<>();
        for (int unseen = left.size(); unseen > 0 && step.size() < MOVES_MAX; unseen--) {
            Move move = left.removeFirst();
            List<Integer> busy = new ArrayList<>(move.added());
            if (!busy.isEmpty()) {
                busy.add(move.from().getFirst());
            }
            if (busy.stream().allMatch(id -> copies.getOrDefault(id, 0) < PARTITIONS_A_BROKER_MAX)) {
                busy.forEach(id -> copies.merge(id, 1, Integer::sum));
                step.add(move);
            } else {
                left.addLast(move);
            }
        }
        return step;
    }
}
