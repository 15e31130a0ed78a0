package io.ottla.formats.json.compare;

import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.pattern.TooCostlyException;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Incompatibility;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Remembers the result of each goal, and ends the recursion of schemas.
 *
 * <p>A goal about a property or an item may be assumed while it is being proved: the inner value is smaller, so this is
 * induction. Such a goal is also assumed when the stack is deep, and is then proved later. If an assumption fails, the
 * successes that may rest on it are forgotten. Failures stay, so each repeat knows more than the one before.
 */
final class Proofs {
    private static final int DEPTH_OF_DEFERRAL = 60;
    private static final int DEPTH_MAX = 300;
    private static final int STEPS_OF_GOAL = 4;

    enum Question {
        /** Whether the reader accepts a record, property or item of the writer. */
        PART,
        /** Whether the reader accepts a case of the same value. */
        CASE,
        /** Whether the writer's case contradicts itself. */
        CONTRADICTION
    }

    record Goal(Question question, Case writer, Node reader, Conventions conventions) {}

    /** Returns the problems; none if the goal holds. */
    interface Proof {
        List<Incompatibility> run();
    }

    private final Effort effort;
    private final Map<Goal, List<Incompatibility>> results = new HashMap<>();
    private final List<Goal> successes = new ArrayList<>();
    private final Set<Goal> running = new HashSet<>();
    private final Set<Goal> assumed = new HashSet<>();
    private final LinkedHashMap<Goal, Proof> deferred = new LinkedHashMap<>();
    private int depth;

    Proofs(Effort effort) {
        this.effort = effort;
    }

    /** Runs the outermost proof, until it rests on no assumption. */
    List<Incompatibility> settle(Proof proof) {
        List<Incompatibility> found = proof.run();
        while (found.isEmpty() && !deferred.isEmpty()) {
            Map.Entry<Goal, Proof> next = deferred.pollFirstEntry();
            if (!byInduction(next.getKey(), next.getValue()).isEmpty()) {
                deferred.clear();
                forgetSince(0);
                found = proof.run();
            }
        }
        return found;
    }

    /** Proves a goal about a part of the value. */
    List<Incompatibility> byInduction(Goal goal, Proof proof) {
        if (results.containsKey(goal)) {
            return once(goal, proof);
        }
        if (running.contains(goal)) {
            assumed.add(goal);
            return Problems.NONE;
        }
        if (depth > DEPTH_OF_DEFERRAL) {
            deferred.putIfAbsent(goal, proof);
            return Problems.NONE;
        }
        int mark = successes.size();
        running.add(goal);
        List<Incompatibility> found = once(goal, proof);
        running.remove(goal);
        if (assumed.remove(goal) && !found.isEmpty()) {
            forgetSince(mark);
        }
        return found;
    }

    /** Proves a goal, unless its result is known. */
    List<Incompatibility> once(Goal goal, Proof proof) {
        List<Incompatibility> found = results.get(goal);
        effort.spend(found == null ? STEPS_OF_GOAL : 1);
        if (found == null) {
            if (++depth > DEPTH_MAX) {
                throw new TooCostlyException("goes through more than " + DEPTH_MAX + " nested subschemas");
            }
            found = proof.run();
            depth--;
            effort.spend(found.size());
            results.put(goal, found);
            if (found.isEmpty()) {
                successes.add(goal);
            }
        }
        return found;
    }

    private void forgetSince(int mark) {
        while (successes.size() > mark) {
            results.remove(successes.removeLast(), Problems.NONE);
        }
    }
}
