package io.ottla.compat.accidents;

import io.ottla.compat.accidents.StatusAnswer.Finding;
import io.ottla.compat.tool.ToolResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Asks {@code ottla status} about an accident, and fails unless it names the cause. An accident calls this after it has
 * measured its pause, and then ends the fault as the finding advises. For use by one thread.
 */
public final class Operator {
    /** Does nothing, for an accident that is only timed. */
    static final Operator ABSENT = new Operator(null, null, answer -> {});

    /** A broker that is away always has this effect. */
    private static final String EFFECT = "under-replicated";

    private static final long PAUSE_MS = 1_000;

    private final ThreeNodes nodes;
    private final Terminal terminal;
    private final Consumer<String> transcript;
    private final List<String> steps = new ArrayList<>();
    private StatusAnswer last = new StatusAnswer("");

    /** @param transcript gets each answer that differs from the one before, and each command */
    Operator(ThreeNodes nodes, Terminal terminal, Consumer<String> transcript) {
        this.nodes = nodes;
        this.terminal = terminal;
        this.transcript = transcript;
    }

    boolean isPresent() {
        return this != ABSENT;
    }

    /** The answers that it has waited for. */
    public List<String> steps() {
        return steps.stream().distinct().toList();
    }

    /**
     * Waits until the first finding has this kind and names this node. The only further problems may be that node's
     * replicas, and the other kinds, which must all be there.
     */
    void finds(String kind, int id, String... otherKinds) throws InterruptedException {
        List<String> kinds =
                Stream.concat(Stream.of(kind), Stream.of(otherKinds)).toList();
        await(String.join(" and ", kinds) + ", for node " + id, answer -> {
            List<Finding> causes = answer.problems().stream()
                    .filter(one -> !one.kind().equals(EFFECT) || !one.names(id))
                    .toList();
            return causes.stream().map(Finding::kind).toList().equals(kinds)
                    && answer.problems().getFirst().kind().equals(kind)
                    && causes.getFirst().names(id);
        });
    }

    /** Waits until each node has a finding of this kind. The only further problem may be of the kind {@code effect}. */
    void findsOnAllNodes(String kind, String effect) throws InterruptedException {
        await(
                kind + " for all nodes",
                answer -> answer.problems().stream()
                        .map(Finding::kind)
                        .filter(one -> !one.equals(effect))
                        .toList()
                        .equals(List.of(kind, kind, kind)));
    }

    /** Waits until there are problems, and all have this kind. */
    void findsOnly(String kind) throws InterruptedException {
        await(
                "only " + kind,
                answer -> answer.problems().stream()
                        .map(Finding::kind)
                        .distinct()
                        .toList()
                        .equals(List.of(kind)));
    }

    void findsNote(String kind) throws InterruptedException {
        await(
                "the note " + kind,
                answer -> answer.finding(kind).filter(Finding::isNote).isPresent());
    }

    /** Waits until no broker answers, and the message gives this advice. */
    void isAdvised(String advice) throws InterruptedException {
        await(
                "the advice to " + advice,
                answer -> !answer.isStatus() && answer.text().contains(advice));
    }

    /** Waits for a finding, runs its command once, as it is printed, and waits until the finding has ended. */
    void runsCommandOf(String kind) throws InterruptedException {
        if (!isPresent()) {
            return;
        }
        await("the command of " + kind, answer -> answer.finding(kind).isPresent());
        Finding finding = last.finding(kind).orElseThrow();
        String line = finding.command().orElseThrow(() -> new IllegalStateException("no command in " + last.text()));
        ToolResult result = terminal.run(line);
        transcript.accept("$ " + line + "\n" + result);
        if (result.exitCode() != 0) {
            throw new IllegalStateException(line + " has failed: " + result);
        }
        await(
                "the end of " + kind,
                answer -> answer.isStatus() && answer.finding(kind).isEmpty());
    }

    /** Starts each node that the accident has left down, once that is named, and waits until all is well. */
    void finishes() throws InterruptedException {
        if (isPresent()) {
            for (int id : nodes.down()) {
                finds("broker-down", id);
                nodes.start(id);
            }
            findsAllWell();
        }
    }

    void findsAllWell() throws InterruptedException {
        await("all is well", StatusAnswer::isAllWell);
    }

    /** Writes before each look, since a broker notices some faults, and their ends, only by writes. */
    private void await(String what, Predicate<StatusAnswer> isWanted) throws InterruptedException {
        if (!isPresent()) {
            return;
        }
        Optional<?> time = nodes.patience().time(() -> {
            nodes.numbers().tryToWrite();
            if (isWanted.test(look())) {
                return true;
            }
            Thread.sleep(PAUSE_MS);
            return false;
        });
        if (time.isEmpty()) {
            throw new IllegalStateException("status did not show " + what + ", but: " + last.text());
        }
        steps.add(what);
    }

    private StatusAnswer look() {
        StatusAnswer answer = terminal.status();
        if (!answer.equals(last)) {
            transcript.accept(answer.text());
        }
        last = answer;
        return answer;
    }
}
