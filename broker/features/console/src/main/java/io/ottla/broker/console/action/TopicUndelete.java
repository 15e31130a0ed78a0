package io.ottla.broker.console.action;

import io.ottla.broker.bin.undelete.Plan;
import io.ottla.broker.bin.undelete.Undelete;
import io.ottla.broker.bin.undelete.Wish;
import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.access.Operation;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Brings records back from the bin. The confirmation plans anew for the preview's name, and goes on only if the records,
 * settings, groups and losses are those of the preview.
 */
record TopicUndelete(ClusterClient client, String name) implements Action {
    private static final long PREVIEW_PATIENCE_MS = 5_000;
    private static final int GROUPS_NAMED_MAX = 10;

    @Override
    public JsonObject preview(Fields wish) throws IOException, Refusal {
        wish.allow("id", "as");
        requireRights();
        return BinWork.reading(() -> {
            Plan plan = planFor(wish);
            return toJson(plan, plan.remarks().notes());
        });
    }

    @Override
    public JsonObject apply(Fields shown) throws IOException, Refusal {
        if (!name.equals(shown.textOrNull("topic")) || !shown.has("as") || !shown.has("fingerprint")) {
            throw Refusal.wrong("the body must be the response to a preview for topic " + name);
        }
        requireRights();
        return BinWork.undeleting(() -> {
            Plan plan = planFor(shown);
            if (!fingerprintOf(plan).equals(shown.text("fingerprint"))) {
                throw Refusal.outdated("the bin would bring back something else now");
            }
            return toJson(plan, undelete(Undelete.USUAL_PATIENCE_MS).run(plan));
        });
    }

    private void requireRights() throws IOException, Refusal {
        Operator operator = new Operator(client);
        operator.requireAlterOnCluster();
        operator.requireOnName(name, Operation.READ, "read");
    }

    private Plan planFor(Fields wish) throws IOException, Refusal, InterruptedException {
        Optional<String> newName = wish.has("as") ? Optional.of(wish.name("as")) : Optional.empty();
        return undelete(PREVIEW_PATIENCE_MS).plan(new Wish(name, BinWork.idIn(wish), newName, Map.of()));
    }

    private Undelete undelete(long patienceMs) {
        return new Undelete(client, ClientClock.REAL, new SecureRandom(), patienceMs);
    }

    /** Stands for the whole plan, whose groups may be too many for the body of a request. */
    private static String fingerprintOf(Plan plan) {
        return UUID.nameUUIDFromBytes(plan.toJson().toBytes()).toString();
    }

    private static JsonObject toJson(Plan plan, List<String> notes) {
        List<String> groups = plan.groups();
        return plan.origin()
                .toJson()
                .put("as", plan.name())
                .putKnown("recordCount", plan.isBegun() ? -1 : plan.records())
                .put("groupCount", groups.size())
                .putTexts("groups", groups.stream().limit(GROUPS_NAMED_MAX).toList())
                .putTexts("warnings", sentences(plan.remarks().losses()))
                .putTexts("notes", sentences(notes))
                .put("fingerprint", fingerprintOf(plan));
    }

    /** A remark may begin with a topic's name, which must keep its case. */
    private static List<String> sentences(List<String> remarks) {
        return remarks.stream().map(remark -> "Note: " + remark + ".").toList();
    }
}
