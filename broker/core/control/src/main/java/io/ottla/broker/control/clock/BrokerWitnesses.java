package io.ottla.broker.control.clock;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Asks all other running brokers for their clocks. Any thread may use it.
 *
 * @param peers connections on which no other request delays the answer
 * @param steadyMs the steady clock of this machine
 */
public record BrokerWitnesses(
        Supplier<ClusterView> views,
        IntFunction<Optional<PeerAddress>> addresses,
        PeerCalls peers,
        LongSupplier steadyMs)
        implements Witnesses {
    /** A later answer is left out. So a busy or paused machine distorts a reading by far less than the tolerance. */
    private static final int ANSWER_MAX_MS = 5_000;

    /** The versions that have tagged fields, and need not name the node. */
    private static final VersionRange VERSIONS = VersionRange.of(3, 4);

    private static final PeerCall<ApiVersionsResponse> QUESTION = new PeerCall<>(
            ApiKey.API_VERSIONS,
            VERSIONS,
            version -> new ApiVersionsRequest()
                    .clientSoftwareName("ottla")
                    .clientSoftwareVersion("1")
                    .unknownTaggedFields(ClockField.question()),
            ApiVersionsResponse::read,
            ANSWER_MAX_MS);

    @Override
    public boolean areKnown() {
        return hasThisStart(views.get());
    }

    /** Metadata from before this start may lack brokers. */
    private static boolean hasThisStart(ClusterView view) {
        BrokerRegistration own = view.image().nodes().broker(view.nodeId());
        return own != null && own.incarnationId().equals(view.incarnationId());
    }

    @Override
    public void ask(Consumer<Testimony> then) {
        ClusterView view = views.get();
        if (!hasThisStart(view)) {
            then.accept(new Testimony(List.of(), 1, 0));
            return;
        }
        List<BrokerRegistration> others = view.image().nodes().allBrokers().stream()
                .filter(broker -> broker.id() != view.nodeId())
                .toList();
        List<BrokerRegistration> running =
                others.stream().filter(broker -> !broker.fenced()).toList();
        if (running.isEmpty()) {
            then.accept(new Testimony(List.of(), 0, others.size()));
            return;
        }
        Round round = new Round(running.size(), others.size() - running.size(), then);
        running.forEach(broker -> ask(broker.id(), round));
    }

    private void ask(int brokerId, Round round) {
        Optional<PeerAddress> address = addresses.apply(brokerId);
        if (address.isEmpty()) {
            round.missed();
            return;
        }
        long askedMs = steadyMs.getAsLong();
        peers.call(address.get(), QUESTION, outcome -> {
            long tookMs = steadyMs.getAsLong() - askedMs;
            if (outcome instanceof Outcome.Answered<ApiVersionsResponse> answered && tookMs <= ANSWER_MAX_MS) {
                round.answered(answered.response(), askedMs + tookMs / 2);
            } else {
                round.missed();
            }
        });
    }

    /** Collects the outcomes, on any threads. */
    private static final class Round {
        private final Queue<Long> offsetsMs = new ConcurrentLinkedQueue<>();
        private final AtomicInteger afterStop = new AtomicInteger();
        private final AtomicInteger silent = new AtomicInteger();
        private final AtomicInteger awaited;
        private final int fenced;
        private final Consumer<Testimony> then;

        Round(int asked, int fenced, Consumer<Testimony> then) {
            this.awaited = new AtomicInteger(asked);
            this.fenced = fenced;
            this.then = then;
        }

        void answered(ApiVersionsResponse response, long steadyMs) {
            ClockField.in(response.unknownTaggedFields()).ifPresent(told -> {
                offsetsMs.add(told.timeMs() - steadyMs);
                afterStop.addAndGet(told.isAfterStop() ? 1 : 0);
            });
            countDown();
        }

        void missed() {
            silent.incrementAndGet();
            countDown();
        }

        private void countDown() {
            if (awaited.decrementAndGet() == 0) {
                then.accept(new Testimony(List.copyOf(offsetsMs), silent.get(), fenced, afterStop.get()));
            }
        }
    }
}
