package io.ottla.broker.bin.answer;

import io.ottla.broker.bin.field.Coordination;
import io.ottla.broker.bin.field.Kind;
import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.coordinator.group.part.FormerOffset;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorReply;
import io.ottla.broker.coordinator.runtime.Coordinators;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.OffsetFetchResponse;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Asks this broker's group coordinators for the offsets in a deleted topic, and has them stored again. For any thread. */
public record OffsetAnswers(Coordinators<GroupCommand, GroupEvent, ApiMessage> groups, Supplier<ClusterView> views) {

    private record Place(String groupId, int partition) {}

    Coordination coordination() {
        TopicImage topic = views.get().image().topics().topic(groups.topic());
        return new Coordination(topic == null ? 0 : topic.partitions().size(), groups.ledPartitions());
    }

    /** An offset may be turning into a note just now. So the state is asked before the log is read. */
    CompletableFuture<List<FormerOffset>> find(int coordinator, Origin origin) {
        return send(coordinator, new GroupCommand.OffsetsOfTopic(origin.topic(), origin.topicId()))
                .thenCompose(answer -> notes(coordinator, origin).thenApply(found -> {
                    offsetsIn((OffsetFetchResponse) answer).forEach(offset -> add(offset, found));
                    return List.copyOf(found.values());
                }));
    }

    private static void add(FormerOffset offset, Map<Place, FormerOffset> found) {
        found.put(new Place(offset.groupId(), offset.partition()), offset);
    }

    private static List<FormerOffset> offsetsIn(OffsetFetchResponse answer) {
        return answer.groups().stream()
                .flatMap(group -> group.topics().getFirst().partitions().stream()
                        .map(each -> new FormerOffset(
                                group.groupId(), each.partitionIndex(), each.committedOffset(), each.metadata())))
                .toList();
    }

    private CompletableFuture<Map<Place, FormerOffset>> notes(int coordinator, Origin origin) {
        Map<Place, FormerOffset> found = new LinkedHashMap<>();
        CompletableFuture<Map<Place, FormerOffset>> result = new CompletableFuture<>();
        if (origin.kind() == Kind.OLD_RECORDS) {
            result.complete(found);
            return result;
        }
        var noted = new NotedOffsets(origin.topicId());
        groups.readLog(coordinator, noted::see, noted::ended, isWhole -> {
            if (!isWhole) {
                result.completeExceptionally(new IOException("a group coordinator cannot read its log"));
            } else if (noted.hasOpenTransaction()) {
                result.completeExceptionally(new IOException("a transaction with offsets in the topic is still open"));
            } else {
                noted.all().forEach(offset -> add(offset, found));
                result.complete(found);
            }
        });
        return result;
    }

    CompletableFuture<ApiMessage> store(int coordinator, GroupCommand.ReturnOffsets command) {
        return send(coordinator, command);
    }

    private CompletableFuture<ApiMessage> send(int coordinator, GroupCommand command) {
        CompletableFuture<ApiMessage> result = new CompletableFuture<>();
        groups.sendTo(coordinator, command, new CoordinatorReply<>() {
            @Override
            public void reply(ApiMessage response) {
                result.complete(response);
            }

            @Override
            public void reject(ErrorCode error) {
                result.completeExceptionally(
                        error == ErrorCode.TOPIC_ALREADY_EXISTS
                                ? new LastingException(
                                        "a client has just created a topic with that name; repeat the command")
                                : new IOException("a group coordinator responds: " + error.text()));
            }
        });
        return result;
    }
}
