package io.ottla.broker.console.action;

import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.provision.offset.IdleGroup;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.TopicPartition;
import java.io.IOException;
import java.util.Map;

/**
 * Deletes a group without members, and its offsets. The plan has the sum of the offsets in place of a list, so that it
 * is small for any group. A commit after the preview changes the sum, and shows that the group is in use.
 */
record GroupDeletion(ClusterClient client, String groupId) implements Action {
    @Override
    public JsonObject preview(Fields wish) throws IOException, Refusal {
        wish.allowNone();
        return toJson(IdleGroup.find(client, groupId).offsets());
    }

    @Override
    public JsonObject apply(Fields plan) throws IOException, Refusal {
        if (!groupId.equals(plan.textOrNull("group"))) {
            throw Refusal.wrong("the body must be the response to a preview for group " + groupId);
        }
        plan.allow("group", "partitionCount", "offsetSum", Actions.APPLIED);
        IdleGroup group = IdleGroup.find(client, groupId);
        Map<TopicPartition, Long> offsets = group.offsets();
        if (plan.number("partitionCount", 0, Integer.MAX_VALUE) != offsets.size()
                || plan.number("offsetSum", Long.MIN_VALUE, Long.MAX_VALUE) != sum(offsets)) {
            throw new Refusal(
                    Refusal.CONFLICT,
                    "nothing was deleted, because the group's offsets have moved: make a new preview");
        }
        group.delete();
        return toJson(offsets);
    }

    private static long sum(Map<TopicPartition, Long> offsets) {
        return offsets.values().stream().mapToLong(Long::longValue).sum();
    }

    private JsonObject toJson(Map<TopicPartition, Long> offsets) {
        return new JsonObject()
                .put("group", groupId)
                .put("partitionCount", offsets.size())
                .put("offsetSum", sum(offsets));
    }
}
