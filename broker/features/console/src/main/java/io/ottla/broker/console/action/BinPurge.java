package io.ottla.broker.console.action;

import io.ottla.broker.bin.undelete.Bins;
import io.ottla.broker.bin.undelete.Entry;
import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.access.Operation;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Deletes for good what the preview has shown of a topic in the bin. Refuses if an entry has gained records since. */
record BinPurge(ClusterClient client, String name) implements Action {
    @Override
    public JsonObject preview(Fields wish) throws IOException, Refusal {
        wish.allow("id");
        new Operator(client).requireOnName(name, Operation.DELETE, "purge");
        return BinWork.reading(() -> {
            Bins bins = Bins.of(client);
            List<Entry> entries = bins.named(name, BinWork.idIn(wish));
            if (entries.isEmpty()) {
                throw Refusal.notFound("the bin has nothing of this topic " + name);
            }
            return toJson(bins, entries);
        });
    }

    @Override
    public JsonObject apply(Fields plan) throws IOException, Refusal {
        if (!name.equals(plan.textOrNull("topic"))) {
            throw Refusal.wrong("the body must be the response to a preview for topic " + name);
        }
        plan.allow("topic", "entries", "warnings", Actions.APPLIED);
        new Operator(client).requireOnName(name, Operation.DELETE, "purge");
        return BinWork.reading(() -> {
            Bins bins = Bins.of(client);
            List<Entry> named = bins.named(name, Optional.empty());
            Set<Entry> entries = new LinkedHashSet<>();
            for (Fields shown : plan.objects("entries")) {
                entries.add(unchanged(shown, named));
            }
            for (Entry entry : entries) {
                bins.purge(List.of(entry.origin()));
            }
            return toJson(bins, entries);
        });
    }

    private static Entry unchanged(Fields shown, List<Entry> named) throws Refusal {
        String id = shown.text("id");
        String kind = shown.text("kind");
        Entry entry = named.stream()
                .filter(one -> one.origin().topicId().toString().equals(id)
                        && one.origin().kind().id().equals(kind))
                .findFirst()
                .orElseThrow(() -> Refusal.outdated("the records have left the bin"));
        if (entry.records() > shown.number("recordCount", 0, Long.MAX_VALUE)) {
            throw Refusal.outdated("the bin has more records of the topic now");
        }
        return entry;
    }

    private JsonObject toJson(Bins bins, Collection<Entry> entries) {
        List<String> warnings = bins.unreached().isEmpty()
                ? List.of()
                : List.of("No answer came from " + Words.numbered("broker", bins.unreached())
                        + ", whose bin may have records. Repeat the purge when all brokers run.");
        return new JsonObject()
                .put("topic", name)
                .put("entries", entries, Entry::toJson)
                .putTexts("warnings", warnings);
    }
}
