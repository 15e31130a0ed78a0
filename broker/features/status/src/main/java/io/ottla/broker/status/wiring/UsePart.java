package io.ottla.broker.status.wiring;

import io.ottla.broker.api.discovery.OwnQuestion;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.part.Broker;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.part.OpenNode;
import io.ottla.broker.part.machine.Threads;
import io.ottla.broker.shard.Lazy;
import io.ottla.broker.status.use.OwnUse;
import io.ottla.broker.status.use.UseBook;
import io.ottla.broker.status.use.UseFile;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Stores when topics were last used, and tells each user about the topics that the user may describe. */
final class UsePart implements BrokerPart, OwnQuestion {
    /** News that come within this time share one pass over the topics. */
    private static final long GATHERING_MS = 1_000;

    private final Node node;
    private final AtomicBoolean isUpdateDue = new AtomicBoolean();
    private final AtomicBoolean isSaveDue = new AtomicBoolean();
    private Broker broker;
    private Threads.Worker worker;

    /** Made and used by the worker. Null until the node has its metadata. */
    private volatile Lazy<OwnUse> use;

    private Path logDir;

    /** The incarnation id with which this broker was registered before its start. */
    private volatile Uuid lastRun = Uuid.ZERO;

    UsePart(Node node) {
        this.node = node;
    }

    @Override
    public void open(Broker opened) {
        broker = opened;
        worker = node.threads().startWorker("topic-use");
        node.parts().addAwaited("The notes on the use of topics", this::stop);
        node.hooks().answer(this);
        broker.partitions().partitions().uses().onUseAfterPause(() -> soon(isSaveDue, OwnUse::save));
    }

    @Override
    public void watch(OpenNode opened) {
        logDir = opened.dirs().metadataDir().path();
    }

    @Override
    public void follow(ControllerAccess cluster) {
        cluster.controller().addListener((before, after, _) -> {
            noteLastRun(before);
            noteLastRun(after);
            if (after.topics().byName().size() > before.topics().byName().size()) {
                soon(isUpdateDue, OwnUse::update);
            }
        });
    }

    private void noteLastRun(ClusterImage image) {
        BrokerRegistration own = image.nodes().broker(node.id());
        if (own != null
                && !own.incarnationId()
                        .equals(broker.partitions().views().current().incarnationId())) {
            lastRun = own.incarnationId();
        }
    }

    @Override
    public void begin() {
        use = new Lazy<>(
                () -> new OwnUse(broker.partitions(), new UseFile(node.disk(), logDir), lastRun, node.clockMs()));
        if (!broker.partitions().views().current().image().topics().byName().isEmpty()) {
            soon(isSaveDue, OwnUse::save);
        }
        saveAtIntervals();
    }

    private void saveAtIntervals() {
        after(UseBook.SAVE_INTERVAL_MS, () -> {
            run(OwnUse::save);
            saveAtIntervals();
        });
    }

    private void soon(AtomicBoolean isDue, Consumer<OwnUse> work) {
        if (use != null && isDue.compareAndSet(false, true)) {
            after(GATHERING_MS, () -> {
                isDue.set(false);
                run(work);
            });
        }
    }

    private void after(long delayMs, Runnable task) {
        broker.partitions()
                .partitions()
                .shards()
                .getFirst()
                .sendEvenIfFull(turn -> turn.timers().at(turn.nowMs() + delayMs, _ -> task.run()));
    }

    private void run(Consumer<OwnUse> work) {
        try {
            worker.tasks().execute(() -> work.accept(use.get()));
        } catch (RejectedExecutionException stopped) {
            // The stop has saved the notes.
        }
    }

    private CompletableFuture<Void> stop() {
        CompletableFuture<Void> saved = use == null
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.runAsync(() -> use.get().save(), worker.tasks());
        worker.end().run();
        return saved;
    }

    @Override
    public boolean isIn(List<RawTaggedField> ofRequest) {
        return ofRequest.stream().anyMatch(field -> field.tag() == PrivateTags.TOPIC_USE);
    }

    @Override
    public Optional<OwnQuestion> askedBy(RequestContext client) {
        return use == null ? Optional.empty() : Optional.of(this);
    }

    @Override
    public CompletableFuture<List<RawTaggedField>> answer(List<RawTaggedField> ofRequest, Access access) {
        Set<Uuid> topics = VisibleIds.of(broker, access);
        return CompletableFuture.supplyAsync(() -> use.get().answer(topics), worker.tasks())
                .exceptionally(_ -> List.of());
    }
}
