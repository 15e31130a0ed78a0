package io.ottla.broker.schemas;

import io.ottla.broker.data.append.ConditionalAppend;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.security.audit.Actor;
import io.ottla.broker.security.audit.AuditLine;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.registry.decide.Reason;
import io.ottla.registry.decide.Refusal;
import io.ottla.registry.rest.Outcome;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Writes this node's changes to the topic, one after the other. Any thread may use it. */
final class TopicWriter {
    private static final long PATIENCE_MS = 10_000;

    /** The longest wait for the leader's answer. The log then tells if the batch has arrived. */
    private static final long APPEND_PATIENCE_MS = 3_000;

    private static final long PAUSE_MS = 50;
    private static final int LOSSES_BEFORE_CLAIM = 3;

    /** The time of a turn, besides that for deciding again. */
    private static final int CLAIM_MS = 500;

    private final SchemaEnvironment node;
    private final Brokers brokers;
    private final TopicReader reader;
    private final WorkQueue thread;

    TopicWriter(SchemaEnvironment node, Brokers brokers, TopicReader reader, WorkQueue thread) {
        this.node = node;
        this.brokers = brokers;
        this.reader = reader;
        this.thread = thread;
    }

    /**
     * Completes when the outcome's records are committed and read, or fails with a {@link Refusal}.
     *
     * @param decide is asked again if the topic has changed since {@code basis}
     */
    CompletableFuture<Outcome> write(
            Reading basis, Outcome decided, Function<SchemaTopic, Outcome> decide, Actor actor) {
        return thread.submit(
                Requester.senderOf(actor),
                waiting -> new Write(basis, decided, decide, node.deadline(PATIENCE_MS, waiting)).run(actor));
    }

    /** The attempts of one change. At most one of them can arrive, since each needs the log's end that it has read. */
    private final class Write {
        private final Function<SchemaTopic, Outcome> decide;
        private final Deadline deadline;
        private final long mark = Mark.draw(node.random());

        private Reading basis;
        private Outcome outcome;
        private long decidingMs;
        private int losses;
        private boolean isAlone;
        private boolean mayHaveArrived;

        Write(Reading basis, Outcome outcome, Function<SchemaTopic, Outcome> decide, Deadline deadline) {
            this.basis = basis;
            this.outcome = outcome;
            this.decide = decide;
            this.deadline = deadline;
        }

        Outcome run(Actor actor) {
            reader.watchFor(mark);
            while (true) {
                CompletableFuture<Void> news = reader.news();
                try {
                    attempt(reader.reading());
                    linesOf(actor).forEach(AuditLine::write);
                    return outcome;
                } catch (UnavailableException unavailable) {
                    deadline.within(PAUSE_MS).awaitEnd(news);
                    if (deadline.isOver()) {
                        if (mayHaveArrived) {
                            linesOf(actor).forEach(line -> line.unconfirmed().write());
                        }
                        throw new Refusal(
                                Reason.TIMEOUT,
                                "The topic " + SchemaTopic.NAME + " has not taken the change in time: "
                                        + unavailable.getMessage()
                                        + (mayHaveArrived ? ". The change may still take effect." : "."));
                    }
                }
            }
        }

        private Stream<AuditLine> linesOf(Actor actor) {
            return outcome.changes().stream()
                    .flatMap(new SchemaLines(actor, basis.topic().registry())::of);
        }

        private void attempt(Reading reading) throws UnavailableException {
            if (reading.foundMark() == mark) {
                return;
            }
            if (!reading.hasBasisOf(basis)) {
                long beganMs = node.steadyMs().getAsLong();
                basis = reading;
                outcome = decide.apply(reading.basis());
                decidingMs = node.steadyMs().getAsLong() - beganMs;
            }
            if (outcome.records().isEmpty()) {
                return;
            }
            ClusterView view = node.views().get();
            checkTopic(view);
            if (!Leader.in(view).hasTopic()) {
                create();
            }
            if (!reading.leader().hasTopic() || !reading.leader().equals(Leader.in(view))) {
                throw new UnavailableException(
                        reader.failure().map(TopicReader.Failure::cause).orElse("this broker is still reading it"));
            }
            append(reading);
            reader.await(reading.leader(), reading.endOffset() + 1, deadline);
        }

        private void checkTopic(ClusterView view) throws UnavailableException {
            Optional<String> flaw = TopicRules.flaw(view).or(() -> TopicRules.whyReadOnly(view));
            if (flaw.isPresent()) {
                throw new Refusal(
                        Reason.NOT_PERMITTED,
                        "The topic " + SchemaTopic.NAME + " takes no changes, since " + flaw.get() + ".");
            }
            if (!isAlone) {
                OtherRegistry.checkAbsence(view, brokers, deadline.within(APPEND_PATIENCE_MS));
                isAlone = true;
            }
        }

        private void create() throws UnavailableException {
            var creation = new CreateTopics(
                    List.of(TopicRules.newTopic(node.network().brokers().getAsInt())), false);
            CompletableFuture<Optional<ApiError>> answer = new CompletableFuture<>();
            node.network().controller().createTopics(creation, new CommandReply<>() {
                @Override
                public void done(List<CreateTopics.Outcome> outcomes) {
                    answer.complete(
                            outcomes.getFirst() instanceof CreateTopics.Failed failed
                                    ? Optional.of(failed.error())
                                    : Optional.empty());
                }

                @Override
                public void refused(ApiError error) {
                    answer.complete(Optional.of(error));
                }
            });
            Optional<ApiError> error = deadline.await(answer, "no controller responds");
            ErrorCode code = error.map(ApiError::code).orElse(ErrorCode.NONE);
            if (code == ErrorCode.POLICY_VIOLATION || code == ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
                throw new Refusal(
                        Reason.STORE_FAILS, "The topic " + SchemaTopic.NAME + " cannot be created: " + error.get());
            }
            if (code != ErrorCode.NONE && code != ErrorCode.TOPIC_ALREADY_EXISTS) {
                throw new UnavailableException("it cannot be created: " + error.get());
            }
        }

        private void append(Reading reading) throws UnavailableException {
            Leader leader = reading.leader();
            int claimMs = losses < LOSSES_BEFORE_CLAIM ? 0 : CLAIM_MS + 2 * (int) decidingMs;
            ProduceRequest request = new ConditionalAppend(leader.epoch(), reading.endOffset(), node.id(), claimMs)
                    .requestFor(
                            leader.partition(),
                            Mark.batchOf(outcome.records(), mark, node.nowMs().getAsLong()));
            mayHaveArrived = true;
            short code = brokers.ask(leader.id(), request, ProduceResponse.class, deadline.within(APPEND_PATIENCE_MS))
                    .responses()
                    .getFirst()
                    .partitionResponses()
                    .getFirst()
                    .errorCode();
            ErrorCode error = ErrorCode.forCode(code);
            if (error == ConditionalAppend.LOST) {
                losses++;
                throw new UnavailableException("its last records are not committed yet, or other writers are faster");
            }
            if (error == ErrorCode.MESSAGE_TOO_LARGE || error == ErrorCode.RECORD_LIST_TOO_LARGE) {
                throw new Refusal(
                        Reason.TOO_LARGE,
                        "The change is larger than max.message.bytes or segment.bytes of the topic " + SchemaTopic.NAME
                                + ".");
            }
            if (error == ErrorCode.INVALID_REQUIRED_ACKS) {
                throw new Refusal(
                        Reason.STORE_FAILS,
                        "Broker " + leader.id() + " leads " + SchemaTopic.NAME
                                + ", and is Kafka or an Ottla without a schema registry. Upgrade it.");
            }
            UnavailableException.ifError(leader.id(), code);
        }
    }
}
