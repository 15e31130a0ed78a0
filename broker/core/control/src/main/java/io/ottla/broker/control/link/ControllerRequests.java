package io.ottla.broker.control.link;

import io.ottla.broker.control.link.RequestState.Step;
import io.ottla.broker.peer.PeerLoop;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open requests to the active controller. Any thread may begin one; the event loop owns all state. The timer runs
 * only while a request is open.
 */
final class ControllerRequests {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerRequests.class);

    /** The interval at which open requests are checked for a timeout, a retry or a new leader. */
    private static final int CHECK_MS = 50;

    private final PeerLoop loop;
    private final Supplier<Optional<ActiveNode>> leader;

    private final Set<Entry> open = new LinkedHashSet<>();
    private boolean isCheckDue;
    private boolean isClosed;

    private record Entry(ControllerRequest request, RequestState state) {}

    ControllerRequests(PeerLoop loop, Supplier<Optional<ActiveNode>> leader) {
        this.loop = loop;
        this.leader = leader;
    }

    void begin(ControllerRequest request, int timeoutMs) {
        loop.execute(() -> {
            if (isClosed) {
                request.giveUp();
                return;
            }
            Entry entry = new Entry(request, new RequestState(timeoutMs, loop.steadyMs()));
            open.add(entry);
            step(entry, leader.get());
            checkLater();
        });
    }

    /** Gives up all open requests on the event loop, and refuses new ones. */
    void close() {
        loop.execute(() -> {
            isClosed = true;
            List<Entry> left = List.copyOf(open);
            open.clear();
            left.forEach(entry -> entry.request().giveUp());
        });
    }

    private void checkLater() {
        if (!isCheckDue && !open.isEmpty()) {
            isCheckDue = true;
            loop.after(CHECK_MS, this::check);
        }
    }

    private void check() {
        isCheckDue = false;
        Optional<ActiveNode> now = leader.get();
        new ArrayList<>(open).forEach(entry -> step(entry, now));
        checkLater();
    }

    private void step(Entry entry, Optional<ActiveNode> now) {
        switch (entry.state().next(now, loop.steadyMs())) {
            case Step.Send send -> send(entry, send);
            case Step.Stay stay -> {}
            case Step.GiveUp giveUp -> {
                open.remove(entry);
                entry.request().giveUp();
            }
        }
    }

    /** Sends a request. An exception ends it at once, since a retry would throw the same one. */
    private void send(Entry entry, Step.Send step) {
        try {
            entry.request().send(step.to(), step.timeoutMs(), new OnLoop(entry, step.attempt()));
        } catch (RuntimeException e) {
            LOG.error("A request cannot be sent to the active controller", e);
            open.remove(entry);
            entry.request().giveUp();
        }
    }

    /** Takes the result of an attempt to the event loop. */
    private final class OnLoop implements ControllerRequest.Attempt {
        private final Entry entry;
        private final int attempt;

        OnLoop(Entry entry, int attempt) {
            this.entry = entry;
            this.attempt = attempt;
        }

        @Override
        public void answered(Runnable tellCaller) {
            loop.execute(() -> {
                if (open.remove(entry)) {
                    tellCaller.run();
                }
            });
        }

        @Override
        public void failed() {
            loop.execute(() -> entry.state().failed(attempt, loop.steadyMs()));
        }
    }
}
