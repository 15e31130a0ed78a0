package io.ottla.broker.coordinator.runtime;

import io.ottla.broker.net.dispatch.Access;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Lists the keys of all coordinators on this broker, such as their groups. It asks for a few thousand keys in each round,
 * so no turn of a shard gets long. A key that exists all the time is listed once. An instance serves one request.
 *
 * <p>A coordinator that has moved to another broker is left out, because that broker lists its keys. Any other error
 * fails the whole list, since clients could not see that it is incomplete.
 *
 * @param <T> the entry for one key
 */
public final class Listing<C, R, T> {
    private static final int KEYS_OF_ROUND = 4_000;

    private final Coordinators<C, ?, R> coordinators;
    private final Pages<C, R, T> pages;
    private final Access access;
    private final Ending<T> ending;

    /** The key at which each unfinished partition goes on. */
    private final SortedMap<Integer, String> nextKeys = new TreeMap<>();

    private final Map<Integer, List<T>> entries = new TreeMap<>();
    private Predicate<ErrorCode> isLeftOut = error -> error == ErrorCode.NOT_COORDINATOR;

    /** Asks one coordinator for a range of its keys. */
    public interface Pages<C, R, T> {
        C question(String firstKey, int keysMax);

        /** Keeps only the entries that the client wants and may see. May ask for the client's rights. */
        Page<T> read(R answer, int keysMax);
    }

    /** @param lastKey the last key that the coordinator has looked at; empty if no key is left */
    public record Page<T>(List<T> entries, Optional<String> lastKey) {}

    /** Exactly one of these is called, on any thread. */
    public record Ending<T>(
            Consumer<List<T>> whenListed, Consumer<ErrorCode> whenRefused, Consumer<Throwable> onFailure) {}

    public Listing(Coordinators<C, ?, R> coordinators, Pages<C, R, T> pages, Access access, Ending<T> ending) {
        this.coordinators = coordinators;
        this.pages = pages;
        this.access = access;
        this.ending = ending;
    }

    /** Also leaves out coordinators that are loading or have failed, for a caller that can do with a part of the keys. */
    public Listing<C, R, T> evenIfIncomplete() {
        isLeftOut = error -> true;
        return this;
    }

    public void start() {
        coordinators.ledPartitions().forEach(partition -> nextKeys.put(partition, ""));
        askRound();
    }

    private void askRound() {
        int keysMax = Math.ceilDiv(KEYS_OF_ROUND, Math.max(1, nextKeys.size()));
        List<Coordinators.Question<C>> questions = new ArrayList<>();
        nextKeys.forEach((partition, key) ->
                questions.add(new Coordinators.Question<>(partition, pages.question(key, keysMax))));
        coordinators.sendAll(
                questions,
                outcomes -> access.run(() -> endRound(outcomes, keysMax), ending.onFailure()),
                ending.onFailure());
    }

    private void endRound(List<Outcome<R>> outcomes, int keysMax) {
        List<Integer> asked = List.copyOf(nextKeys.keySet());
        nextKeys.clear();
        for (int index = 0; index < asked.size(); index++) {
            Outcome<R> outcome = outcomes.get(index);
            if (outcome instanceof Outcome.Reply<R> reply) {
                add(asked.get(index), pages.read(reply.response(), keysMax));
            } else if (outcome instanceof Outcome.Reject<R> reject && !isLeftOut.test(reject.error())) {
                ending.whenRefused().accept(reject.error());
                return;
            } else {
                entries.remove(asked.get(index));
            }
        }
        if (nextKeys.isEmpty()) {
            ending.whenListed()
                    .accept(entries.values().stream().flatMap(List::stream).toList());
        } else {
            askRound();
        }
    }

    private void add(int partition, Page<T> page) {
        entries.computeIfAbsent(partition, any -> new ArrayList<>()).addAll(page.entries());
        // No key lies between a key and the same key with the lowest character at its end.
        page.lastKey().ifPresent(last -> nextKeys.put(partition, last + Character.MIN_VALUE));
    }
}
