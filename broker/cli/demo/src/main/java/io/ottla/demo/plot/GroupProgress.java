package io.ottla.demo.plot;

import io.ottla.demo.cricket.Ball;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How far a group has read each cricket match of the demo. Notes when a member reads the balls of a match out of order.
 * Owned by the {@link Story}.
 *
 * <p>Between two assignments, a member must read each match ball by ball. After an assignment, it may begin at any
 * ball. The story gets each ball once and in order. An early ball waits for the balls before it.
 */
final class GroupProgress {
    private final Map<Member, Map<String, Integer>> lastByMember = new HashMap<>();
    private final Map<String, Integer> handedOn = new TreeMap<>();
    private final Map<String, SortedMap<Integer, Ball>> early = new TreeMap<>();
    private final List<String> breaches = new ArrayList<>();
    private int repeated;

    void assigned(Member member) {
        lastByMember.remove(member);
    }

    /**
     * Records that {@code member} has read {@code ball}. Returns the balls that the story gets now: none if {@code
     * ball} is early or was read before.
     */
    List<Ball> read(Member member, Ball ball) {
        checkOrder(member, ball);
        String matchId = ball.matchId();
        int last = handedOn(matchId);
        SortedMap<Integer, Ball> waiting = early.computeIfAbsent(matchId, id -> new TreeMap<>());
        if (ball.number() <= last || waiting.putIfAbsent(ball.number(), ball) != null) {
            repeated++;
            return List.of();
        }
        List<Ball> inOrder = new ArrayList<>();
        while (!waiting.isEmpty() && waiting.firstKey() == last + 1) {
            last++;
            inOrder.add(waiting.remove(last));
        }
        handedOn.put(matchId, last);
        return Collections.unmodifiableList(inOrder);
    }

    private void checkOrder(Member member, Ball ball) {
        Integer before =
                lastByMember.computeIfAbsent(member, m -> new TreeMap<>()).put(ball.matchId(), ball.number());
        if (before != null && ball.number() != before + 1) {
            breaches.add(member + " read ball " + ball.number() + " of " + ball.matchId() + " after ball " + before);
        }
    }

    /** How many balls of the match the story has got. */
    int handedOn(String matchId) {
        return handedOn.getOrDefault(matchId, 0);
    }

    int handedOn() {
        return handedOn.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** The number of balls that were read again. This happens when a member ends before it commits. */
    int repeated() {
        return repeated;
    }

    List<String> breaches() {
        return List.copyOf(breaches);
    }
}
