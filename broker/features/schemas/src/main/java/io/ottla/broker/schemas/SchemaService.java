package io.ottla.broker.schemas;

import io.ottla.broker.net.share.SharedLimit;
import io.ottla.broker.security.audit.Actor;
import io.ottla.broker.shard.Pool;
import io.ottla.registry.decide.Deletion;
import io.ottla.registry.decide.Reason;
import io.ottla.registry.decide.Refusal;
import io.ottla.registry.image.Change;
import io.ottla.registry.image.Registry;
import io.ottla.registry.parse.Parser;
import io.ottla.registry.rest.Outcome;
import io.ottla.registry.rest.Reach;
import io.ottla.registry.rest.Request;
import io.ottla.registry.rest.Response;
import io.ottla.registry.rest.RestApi;
import io.ottla.registry.rest.Rights;
import io.ottla.registry.rest.Server;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.storage.budget.Sender;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's schema registry, without its HTTP. Any thread may use it, and no method blocks. */
public final class SchemaService implements Schemas {
    private static final Logger LOG = LoggerFactory.getLogger(SchemaService.class);

    /** Two, so that one slow check leaves room for the sender's other requests. */
    private static final int CHECKERS_OF_SENDER = 2;

    /** One sender leaves a thread to the others. */
    private static final int CHECKERS = CHECKERS_OF_SENDER + 1;

    /** A sender may take half of a reserve. */
    private static final int ONE_SPARE_THREAD = 2;

    private static final Sender REHEARSALS = Sender.ofUser("the console");

    private static final int CLEARED_AT_ONCE = 5_000;

    /** A reader that fails for less time probably waits for an election. */
    private static final long LASTING_FAILURE_MS = 30_000;

    private final SchemaEnvironment node;
    private final Parser parser;
    private final RestApi api;
    private final List<Brokers> connections = new ArrayList<>();
    private final List<Pool> pools = new ArrayList<>();
    private final WorkQueue checkers;
    private final TopicReader reader;
    private final CatchUps catchUps;
    private final TopicWriter writer;
    private final AtomicReference<Leader> leader;

    /** The results that callers wait for. An ended pool drops its tasks. */
    private final Queue<CompletableFuture<?>> open = new ConcurrentLinkedQueue<>();

    private volatile boolean isClosed;

    /**
     * Begins to read the topic.
     *
     * @param bytesMax the heap that the schemas may take
     */
    public SchemaService(SchemaEnvironment node, Parser parser, long bytesMax) {
        this.node = node;
        this.parser = parser;
        this.api = new RestApi(parser, bytesMax)
                .servedBy(new Server(() -> node.views().get().image().clusterId(), version()));
        this.leader = new AtomicReference<>(node.leader());
        this.checkers = new WorkQueue(
                pool("schema-checker", CHECKERS),
                new SharedLimit(CHECKERS_OF_SENDER, ONE_SPARE_THREAD),
                node.steadyMs());
        this.reader = new TopicReader(node, brokers());
        this.catchUps = new CatchUps(node, brokers(), reader, pool("schema-catch-up", 1));
        this.writer = new TopicWriter(
                node,
                brokers(),
                reader,
                new WorkQueue(pool("schema-writer", 1), new SharedLimit(1, 0), node.steadyMs()));
        pool("schema-reader", 1).execute(reader::run);
    }

    private static String version() {
        return Optional.ofNullable(SchemaService.class.getPackage().getImplementationVersion())
                .orElse("(unpackaged)");
    }

    private Pool pool(String name, int threads) {
        pools.add(node.pools().apply(name));
        pools.getLast().resize(threads);
        return pools.getLast();
    }

    private Brokers brokers() {
        connections.add(new Brokers(node));
        return connections.getLast();
    }

    @Override
    public Registry known() {
        return reader.reading().topic().registry();
    }

    @Override
    public CompletableFuture<Registry> catchUp() {
        return untilClosed(catchUps.begin().thenApply(reading -> reading.topic().registry()));
    }

    @Override
    public Parser parser() {
        return parser;
    }

    @Override
    public CompletableFuture<Void> clear() {
        return clearInPortionsOf(CLEARED_AT_ONCE);
    }

    /** A portion is one batch. If the subjects' names make that batch too large, the portions are halved. */
    private CompletableFuture<Void> clearInPortionsOf(int changesMax) {
        Function<SchemaTopic, Outcome> some = topic -> {
            List<Change> changes = new Deletion(topic.registry())
                    .ofEverything().stream().limit(changesMax).toList();
            return new Outcome(null, changes.isEmpty() ? List.of() : topic.recordsFor(changes));
        };
        CompletableFuture<Integer> nextMax = catchUps.begin()
                .thenCompose(reading -> change(reading, some, Actor.THIS_NODE))
                .thenApply(outcome -> outcome.records().isEmpty() ? 0 : changesMax)
                .exceptionallyCompose(failure -> changesMax > 1 && isTooLarge(failure)
                        ? CompletableFuture.completedFuture(changesMax / 2)
                        : CompletableFuture.failedFuture(failure));
        return untilClosed(nextMax.thenCompose(
                next -> next == 0 ? CompletableFuture.completedFuture(null) : clearInPortionsOf(next)));
    }

    private static boolean isTooLarge(Throwable failure) {
        return causeOf(failure) instanceof Refusal refusal && refusal.reason() == Reason.TOO_LARGE;
    }

    private static Throwable causeOf(Throwable failure) {
        return failure instanceof CompletionException ? failure.getCause() : failure;
    }

    /** Answers a request of the API. The result does not fail. */
    public CompletableFuture<Response> answer(Request request, Requester requester) {
        Reach reach = node.leader().isMissing() ? Reach.NO_LEADER : Reach.WHOLE;
        return untilClosed(answerFromImage(request, requester, reach, () -> answerAfterCatchUp(request, requester)))
                .exceptionally(SchemaService::errorFor);
    }

    /** Decides a request, and writes nothing. The result does not fail. */
    public CompletableFuture<Outcome> rehearse(Request request, Rights rights) {
        return untilClosed(catchUps.begin()
                        .thenCompose(reading -> check(REHEARSALS, () -> api.decide(request, reading.basis(), rights))))
                .exceptionally(failure -> new Outcome(errorFor(failure), List.of()));
    }

    private CompletableFuture<Response> answerFromImage(
            Request request, Requester requester, Reach reach, Supplier<CompletableFuture<Response>> otherwise) {
        return check(requester.sender(), () -> api.answerWithoutCatchingUp(request, known(), requester.rights(), reach))
                .thenCompose(
                        known -> known.map(CompletableFuture::completedFuture).orElseGet(otherwise));
    }

    private CompletableFuture<Response> answerAfterCatchUp(Request request, Requester requester) {
        Rights rights = requester.rights();
        CompletableFuture<Reading> caughtUp = catchUps.begin();
        Function<SchemaTopic, Outcome> decide = topic -> api.decide(request, topic, rights);
        return caughtUp.handle((reading, failure) -> Optional.ofNullable(failure))
                .thenCompose(failure -> failure.isEmpty()
                        ? change(caughtUp.join(), decide, requester.actor()).thenApply(Outcome::response)
                        : answerFromImage(
                                request,
                                requester,
                                Reach.CUT_OFF,
                                () -> CompletableFuture.failedFuture(failure.get())));
    }

    private CompletableFuture<Outcome> change(Reading reading, Function<SchemaTopic, Outcome> decide, Actor actor) {
        return check(Requester.senderOf(actor), () -> decide.apply(reading.basis()))
                .thenCompose(outcome -> outcome.records().isEmpty()
                        ? CompletableFuture.completedFuture(outcome)
                        : writer.write(reading, outcome, decide, actor));
    }

    private <T> CompletableFuture<T> check(Sender sender, Supplier<T> task) {
        return checkers.submit(sender, waiting -> task.get());
    }

    private static Response errorFor(Throwable failure) {
        Throwable cause = causeOf(failure);
        if (cause instanceof Refusal refusal) {
            return Response.error(refusal.reason(), refusal.getMessage());
        }
        if (cause instanceof StackOverflowError) {
            return Response.error(Reason.TOO_LARGE, "The schema is nested too deeply.");
        }
        LOG.error("A request to the schema registry failed", cause);
        return Response.error(Reason.STORE_FAILS, "The registry has failed. The broker's log says why.");
    }

    private <T> CompletableFuture<T> untilClosed(CompletableFuture<T> result) {
        open.add(result);
        if (isClosed) {
            result.completeExceptionally(Deadline.stopping());
        }
        return result.whenComplete((value, failure) -> open.removeIf(CompletableFuture::isDone));
    }

    /** Called after each change of the broker's view of the cluster. */
    public void clusterChanged() {
        Leader now = node.leader();
        if (!leader.getAndSet(now).equals(now)) {
            connections.forEach(Brokers::abandon);
            reader.announce();
        }
    }

    /** The reason why the topic is of no use to this node, if that lasts. */
    public Optional<String> trouble() {
        return TopicRules.flaw(node.views().get())
                .map(flaw -> "It takes no changes, since " + flaw)
                .or(() -> reader.failure()
                        .filter(failure -> node.steadyMs().getAsLong() - failure.sinceMs() > LASTING_FAILURE_MS)
                        .map(failure -> "It cannot be read: " + failure.cause()));
    }

    /** A second call does nothing. */
    public void close() throws InterruptedException {
        if (isClosed) {
            return;
        }
        isClosed = true;
        open.forEach(result -> result.completeExceptionally(Deadline.stopping()));
        for (Pool pool : pools) {
            pool.end();
        }
        connections.forEach(Brokers::close);
    }
}
