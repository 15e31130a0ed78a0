package io.ottla.broker.bin.answer;

import io.ottla.broker.api.discovery.OwnQuestion;
import io.ottla.broker.bin.field.BinField;
import io.ottla.broker.bin.field.Contents;
import io.ottla.broker.bin.field.Inspection;
import io.ottla.broker.bin.field.Offsets;
import io.ottla.broker.bin.field.OpenTransaction;
import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.bin.shelf.Bin;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.security.audit.Actor;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Uuid;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Answers the questions of {@link BinField}, as far as the client's rights go.
 *
 * @param actor the client, for the audit log
 */
public record BinQuestion(Bin bin, Purges purges, OffsetAnswers offsets, EndingAnswers endings, Actor actor)
        implements OwnQuestion {
    private static final Offsets ALL = new Offsets(0, Long.MAX_VALUE);

    @Override
    public boolean isIn(List<RawTaggedField> ofRequest) {
        return BinField.isIn(ofRequest);
    }

    @Override
    public Optional<OwnQuestion> askedBy(RequestContext client) {
        return Optional.of(new BinQuestion(bin, purges, offsets, endings, Actor.of(client)));
    }

    @Override
    public CompletableFuture<List<RawTaggedField>> answer(List<RawTaggedField> ofRequest, Access access) {
        CompletableFuture<JsonObject> answer;
        try {
            answer = answer(BinField.read(ofRequest), access);
        } catch (IllegalArgumentException | ArithmeticException | ClassCastException malformed) {
            answer = refused("the broker cannot read the question: " + malformed.getMessage());
        }
        return answer.exceptionally(BinQuestion::obstacle).thenApply(BinField::of);
    }

    private CompletableFuture<JsonObject> answer(JsonFields question, Access access) {
        BinField.Ask ask = BinField.Ask.valueOf(question.text("ask"));
        boolean isOfAnyUser = ask == BinField.Ask.LIST
                || ask == BinField.Ask.ERASE
                || (ask == BinField.Ask.PURGE && !question.has("restored"));
        if (!isOfAnyUser && !access.may(Operation.ALTER)) {
            return refused("you lack the right Alter on the cluster");
        }
        return switch (ask) {
            case LIST ->
                CompletableFuture.completedFuture(
                        (question.has("outline") ? bin.contents(_ -> false) : list(access)).toJson());
            case PURGE -> purge(question, access);
            case ERASE -> erase(question, access);
            case INSPECT -> inspect(question, access);
            case GROUP_COORDINATORS ->
                CompletableFuture.completedFuture(offsets.coordination().toJson());
            case FIND_OFFSETS ->
                offsets.find(question.integer("coordinator"), Origin.of(question))
                        .thenApply(BinField::toJson);
            case STORE_OFFSETS ->
                offsets.store(
                                question.integer("coordinator"),
                                new GroupCommand.ReturnOffsets(
                                        question.text("topic"),
                                        Uuid.parse(question.text("id")),
                                        BinField.offsetsIn(question)))
                        .thenApply(_ -> new JsonObject());
            case FIND_ENDINGS ->
                endings.find(
                                Origin.of(question),
                                question.number("deletedMs"),
                                question.objects("open", OpenTransaction::of))
                        .thenApply(OpenTransaction.Answer::toJson);
            case FINISH_DELETIONS -> bin.finishDeletions().thenApply(left -> new JsonObject().put("left", left));
        };
    }

    private Contents list(Access access) {
        Set<String> visible = bin.topics().stream()
                .filter(topic -> access.sees(Operation.READ, ResourceKind.TOPIC, topic)
                        || access.sees(Operation.DELETE, ResourceKind.TOPIC, topic))
                .collect(Collectors.toSet());
        return bin.contents(visible::contains);
    }

    private CompletableFuture<JsonObject> inspect(JsonFields question, Access access) {
        Origin origin = Origin.of(question);
        if (!access.may(Operation.READ, ResourceKind.TOPIC, origin.topic())) {
            return refused("you lack the right Read on the topic " + origin.topic());
        }
        CompletableFuture<Inspection> inspection = question.has("holds")
                ? bin.hold(origin, Set.copyOf(question.objects("empty", each -> each.integer("partition"))))
                : bin.inspect(origin);
        return inspection.thenApply(Inspection::toJson);
    }

    private CompletableFuture<JsonObject> purge(JsonFields question, Access access) {
        Origin origin = Origin.of(question);
        if (question.has("restored")) {
            Map<Integer, Offsets> restored = new HashMap<>();
            question.objects("restored", each -> restored.put(each.integer("partition"), Offsets.of(each)));
            return purge(origin, partition -> restored.getOrDefault(partition, Offsets.NONE));
        }
        return access.may(Operation.DELETE, ResourceKind.TOPIC, origin.topic())
                ? purge(origin, _ -> ALL)
                : refused("you lack the right Delete on the topic " + origin.topic());
    }

    private CompletableFuture<JsonObject> purge(Origin origin, IntFunction<Offsets> chosen) {
        return purges.run(origin, chosen, partitions -> audit(origin, partitions))
                .thenApply(_ -> new JsonObject());
    }

    private void audit(Origin origin, int partitions) {
        if (partitions > 0) {
            actor.did("bin-purged")
                    .with("topic", origin.topic())
                    .with("id", origin.topicId().toString())
                    .with("partitions", partitions)
                    .write();
        }
    }

    private CompletableFuture<JsonObject> erase(JsonFields question, Access access) {
        Set<String> topics = Set.copyOf(question.objects("topics", each -> each.text("name")));
        Set<Uuid> deleted = Set.copyOf(question.objects("deleted", each -> Uuid.parse(each.text("id"))));
        if (topics.isEmpty()
                || deleted.size() > topics.size()
                || !topics.stream().allMatch(topic -> access.may(Operation.DELETE, ResourceKind.TOPIC, topic))) {
            return refused("an erasure needs topics on which you have the right Delete");
        }
        return bin.erase(topics, deleted).thenApply(_ -> new JsonObject());
    }

    private static CompletableFuture<JsonObject> refused(String reason) {
        return CompletableFuture.completedFuture(BinField.refusal(reason));
    }

    private static JsonObject obstacle(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof LastingException
                ? BinField.refusal(cause.getMessage())
                : BinField.obstacle(String.valueOf(cause.getMessage()));
    }
}
