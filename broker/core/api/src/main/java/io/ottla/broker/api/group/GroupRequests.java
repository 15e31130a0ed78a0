package io.ottla.broker.api.group;

import io.ottla.broker.coordinator.group.GroupListing;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.TopicRights;
import io.ottla.broker.coordinator.runtime.CoordinatorReply;
import io.ottla.broker.coordinator.runtime.Coordinators;
import io.ottla.broker.coordinator.runtime.Listing;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.runtime.TransactionalWrite;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.Repetitions;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.security.audit.Actor;
import io.ottla.broker.security.audit.GroupLines;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.ListGroupsResponse.ListedGroup;
import io.ottla.wire.message.TxnOffsetCommitRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Sends requests about groups to their coordinators. Any thread may call it. */
public final class GroupRequests {
    private final Coordinators<GroupCommand, GroupEvent, ApiMessage> coordinators;

    public GroupRequests(Coordinators<GroupCommand, GroupEvent, ApiMessage> coordinators) {
        this.coordinators = coordinators;
    }

    /**
     * Receives the outcome of a request about one group.
     *
     * @param type the class of the response
     * @param refused returns the response for an error
     * @param explained adds a message to such a response
     */
    public record Answering<R>(
            Class<R> type, Function<ErrorCode, R> refused, BiFunction<R, String, R> explained, Consumer<R> send)
            implements CoordinatorReply<ApiMessage> {
        /** For a response without a field for a message. */
        public Answering(Class<R> type, Function<ErrorCode, R> refused, Consumer<R> send) {
            this(type, refused, (response, message) -> response, send);
        }

        @Override
        public void rejectOverBudget(String reason) {
            send.accept(explained.apply(refused.apply(ErrorCode.POLICY_VIOLATION), reason));
        }

        @Override
        public void reply(ApiMessage response) {
            send.accept(type.cast(response));
        }

        @Override
        public void reject(ErrorCode error) {
            send.accept(refused.apply(forClient(error)));
        }
    }

    /** Sends a request about one group. An empty group id is refused without asking a coordinator. */
    public <R> void askNamed(RequestContext context, String groupId, ApiMessage request, Answering<R> answering) {
        if (groupId.isEmpty()) {
            answering.reject(ErrorCode.INVALID_GROUP_ID);
        } else {
            ask(context, groupId, request, answering);
        }
    }

    /** Sends a request about one group, whose id may be empty. */
    public <R> void ask(RequestContext context, String groupId, ApiMessage request, Answering<R> answering) {
        coordinators.send(groupId, new GroupCommand.Request<>(caller(context), request), answering);
    }

    /** Sends a request that changes a group's offsets, as a {@link GroupCommand.Audited}. */
    <R> void askAudited(
            RequestContext context, String groupId, ApiMessage request, boolean skipsProgress, Answering<R> answering) {
        var asked = new GroupCommand.Request<>(caller(context), request);
        var lines = new GroupLines(Actor.of(context), groupId);
        coordinators.send(groupId, new GroupCommand.Audited(asked, lines, skipsProgress), answering);
    }

    /** Sends a command that only one type of group knows. */
    public <R> void ask(String groupId, GroupCommand.OfPart command, Answering<R> answering) {
        coordinators.send(groupId, command, answering);
    }

    /** The partition that stores the state of a group. */
    public TopicPartition partitionOf(String groupId) {
        return new TopicPartition(coordinators.topic(), coordinators.partitionOf(groupId));
    }

    /** Commits offsets in a transaction. {@code write} proves that the group's partition is part of the transaction. */
    public <R> void askInTransaction(
            RequestContext context, TxnOffsetCommitRequest request, TransactionalWrite write, Answering<R> answering) {
        coordinators.sendTo(
                coordinators.partitionOf(request.groupId()),
                new GroupCommand.TransactionalCommit(caller(context), request),
                write,
                answering);
    }

    /**
     * The part of a request that is about one group.
     *
     * @param refused returns the answer for an error
     */
    public record Part<A>(String groupId, ApiMessage request, Function<ErrorCode, A> refused) {
        /** One part for each id, in the same order. */
        public static <A> List<Part<A>> ofEach(
                Collection<String> groupIds,
                Function<String, ApiMessage> request,
                BiFunction<String, ErrorCode, A> refused) {
            return groupIds.stream()
                    .map(id -> new Part<>(id, request.apply(id), error -> refused.apply(id, error)))
                    .toList();
        }
    }

    /** Like {@link #askAll}, but an empty id is refused. Its answer comes first, as in Kafka. */
    public <A> void askAllNamed(
            RequestContext context,
            List<Part<A>> parts,
            Function<ApiMessage, A> answer,
            Consumer<List<A>> whenAll,
            Consumer<Throwable> onFailure) {
        List<A> refusals = parts.stream()
                .filter(part -> part.groupId().isEmpty())
                .map(part -> part.refused().apply(ErrorCode.INVALID_GROUP_ID))
                .toList();
        List<Part<A>> named =
                parts.stream().filter(part -> !part.groupId().isEmpty()).toList();
        askAll(context, named, answer, answers -> whenAll.accept(Parted.joined(refusals, answers)), onFailure);
    }

    /**
     * Sends a request to the coordinators of several groups.
     *
     * @param answer takes the answer about one group from a coordinator's response
     * @param whenAll is given the answers in the order of the parts
     * @param onFailure called when {@code answer} or {@code whenAll} throws
     */
    public <A> void askAll(
            RequestContext context,
            List<Part<A>> parts,
            Function<ApiMessage, A> answer,
            Consumer<List<A>> whenAll,
            Consumer<Throwable> onFailure) {
        if (Repetitions.areExcessive(parts.stream().map(Part::groupId).toList())) {
            List<A> refusals = new ArrayList<>();
            parts.forEach(part -> refusals.add(part.refused().apply(ErrorCode.INVALID_REQUEST)));
            context.access().run(() -> whenAll.accept(refusals), onFailure);
            return;
        }
        GroupCommand.Caller caller = caller(context);
        List<Coordinators.Question<GroupCommand>> questions = new ArrayList<>();
        for (Part<A> part : parts) {
            questions.add(new Coordinators.Question<>(
                    coordinators.partitionOf(part.groupId()), new GroupCommand.Request<>(caller, part.request())));
        }
        coordinators.sendAll(
                questions,
                outcomes -> context.access()
                        .run(
                                () -> {
                                    List<A> answers = new ArrayList<>();
                                    for (int i = 0; i < outcomes.size(); i++) {
                                        answers.add(
                                                outcomes.get(i) instanceof Outcome.Reply<ApiMessage> reply
                                                        ? answer.apply(reply.response())
                                                        : parts.get(i)
                                                                .refused()
                                                                .apply(forClient(errorOf(outcomes.get(i)))));
                                    }
                                    whenAll.accept(answers);
                                },
                                onFailure),
                onFailure);
    }

    /** Lists the groups of all coordinators on this broker. */
    void list(GroupListing wanted, Access access, Listing.Ending<ListedGroup> ending) {
        new Listing<>(coordinators, wanted, access, ending).start();
    }

    private static ErrorCode errorOf(Outcome<?> outcome) {
        return outcome instanceof Outcome.Reject<?> reject ? reject.error() : ErrorCode.UNKNOWN_SERVER_ERROR;
    }

    /** Hides {@code MESSAGE_TOO_LARGE}. That error is about the coordinator's records, not about the client's. */
    private static ErrorCode forClient(ErrorCode error) {
        return error == ErrorCode.MESSAGE_TOO_LARGE ? ErrorCode.UNKNOWN_SERVER_ERROR : error;
    }

    public static GroupCommand.Caller caller(RequestContext context) {
        return new GroupCommand.Caller(
                context.clientId(),
                context.memberHost(),
                context.apiVersion(),
                context.access().isUnlimited()
                        ? GroupCommand.Caller.ALL_TOPICS
                        : rights(
                                context.access(),
                                topic -> context.access().sees(Operation.DESCRIBE, ResourceKind.TOPIC, topic)),
                context.sender());
    }

    /** Hands a check of {@code access} to a coordinator. */
    public static TopicRights rights(Access access, Predicate<String> check) {
        return new CheckedRights(access, check);
    }

    private record CheckedRights(Access access, Predicate<String> check) implements TopicRights {
        @Override
        public boolean test(String topic) {
            return check.test(topic);
        }

        @Override
        public Optional<Executor> elsewhere() {
            // After a failure, the member's next heartbeat asks again.
            return access.waits() ? Optional.of(step -> access.run(step, failure -> {})) : Optional.empty();
        }
    }
}
