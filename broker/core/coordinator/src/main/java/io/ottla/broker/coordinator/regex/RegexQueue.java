package io.ottla.broker.coordinator.regex;

import io.ottla.storage.budget.Sender;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the searches of all clients on one thread, in short turns. The clients take turns, and so do the searches of
 * one client. A cheap search therefore waits for one round, and never for the end of a costly search.
 *
 * <p>A group has at most one search. When the queue is full, the client with the highest load loses its newest search.
 * Any thread may call {@link #submit}. All state is owned by the queue's thread.
 */
public final class RegexQueue {
    /** The steps of one turn, which take some milliseconds. {@link RunningSearch} counts them. */
    static final long TURN_STEPS = 5_000_000;

    /** Room for about 1,000 small searches, or 100 with the largest expressions. */
    static final long LOAD_MAX = 4_000_000;

    private static final Logger LOG = LoggerFactory.getLogger(RegexQueue.class);

    private final Executor thread;
    private final CompiledRegexes compiled = new CompiledRegexes();

    /** The clients that have searches, in the order of their next turns. */
    private final LinkedHashMap<Sender, Share> shares = new LinkedHashMap<>();

    private final Map<String, RunningSearch> byGroup = new HashMap<>();
    private long load;
    private long searchCount;
    private boolean isTurnPlanned;
    private boolean hasWarned;

    private static final class Share {
        private final Sender client;

        /** In the order of their next turns. */
        private final Deque<RunningSearch> searches = new ArrayDeque<>();

        private long load;

        /** The steps by which the client has overrun its turns, as with a very long name. It sits out that many. */
        private long debtSteps;

        private Share(Sender client) {
            this.client = client;
        }
    }

    /** @param thread runs one task at a time, in the order of their arrival */
    public RegexQueue(Executor thread) {
        this.thread = thread;
    }

    public void submit(RegexSearch search, RegexSearch.Listener listener) {
        execute(() -> admit(new RunningSearch(search, listener, ++searchCount)));
    }

    private void execute(Runnable task) {
        try {
            thread.execute(task);
        } catch (RejectedExecutionException stopped) {
            LOG.debug("Searches by regular expressions end, since the broker has stopped", stopped);
        }
    }

    private void admit(RunningSearch added) {
        RunningSearch former = added.search.groupId().map(byGroup::get).orElse(null);
        if (former != null) {
            // Each heartbeat asks again until the group has a result. To begin anew each time would never end.
            if (!Collections.disjoint(new HashSet<>(former.search.regexes()), added.search.regexes())) {
                added.listener.dropped();
                return;
            }
            drop(former);
        }
        Share share = shares.computeIfAbsent(added.search.client(), Share::new);
        share.searches.addLast(added);
        share.load += added.load;
        load += added.load;
        added.search.groupId().ifPresent(groupId -> byGroup.put(groupId, added));
        planTurn();
        while (load > LOAD_MAX) {
            makeRoom();
        }
    }

    private void makeRoom() {
        Share largest = Collections.max(shares.sequencedValues().reversed(), Comparator.comparingLong(s -> s.load));
        if (!hasWarned) {
            hasWarned = true;
            LOG.warn(
                    "Too many regular expressions wait to be matched, so some clients have to ask again. The largest"
                            + " share is that of {}",
                    largest.client);
        }
        drop(Collections.max(largest.searches, Comparator.comparingLong(search -> search.number)));
    }

    private void drop(RunningSearch search) {
        remove(search);
        search.listener.dropped();
    }

    private void remove(RunningSearch search) {
        Share share = shares.get(search.search.client());
        share.searches.remove(search);
        share.load -= search.load;
        load -= search.load;
        search.search.groupId().ifPresent(byGroup::remove);
        if (share.searches.isEmpty()) {
            shares.remove(share.client);
        }
    }

    /** Each turn is a task of its own, so that new searches get in between. */
    private void planTurn() {
        if (!isTurnPlanned) {
            isTurnPlanned = true;
            execute(this::takeTurn);
        }
    }

    private void takeTurn() {
        isTurnPlanned = false;
        if (shares.isEmpty()) {
            compiled.clear();
            hasWarned = false;
            return;
        }
        Share share = shares.firstEntry().getValue();
        shares.putLast(share.client, share);
        if (share.debtSteps >= TURN_STEPS) {
            share.debtSteps -= TURN_STEPS;
        } else {
            advance(share);
        }
        planTurn();
    }

    private void advance(Share share) {
        RunningSearch search = share.searches.removeFirst();
        share.searches.addLast(search);
        try {
            share.debtSteps = Math.max(0, share.debtSteps + search.advance(TURN_STEPS, compiled) - TURN_STEPS);
        } catch (RuntimeException e) {
            LOG.error("A search by regular expressions failed", e);
            drop(search);
            return;
        }
        if (search.isDone()) {
            remove(search);
            tell(search);
        }
    }

    private static void tell(RunningSearch search) {
        try {
            search.listener.found(search.found());
        } catch (RuntimeException e) {
            LOG.error("The result of a search by regular expressions could not be passed on", e);
            search.listener.dropped();
        }
    }
}
