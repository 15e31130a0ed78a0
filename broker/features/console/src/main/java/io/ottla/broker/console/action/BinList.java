package io.ottla.broker.console.action;

import io.ottla.broker.bin.undelete.Bins;
import io.ottla.broker.bin.undelete.Entry;
import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.text.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** The entries of the bin that a user may see, and on which {@link TopicUndelete} and {@link BinPurge} act. */
public record BinList(ClusterClient client) {

    public JsonObject page(Query query) throws IOException, Refusal {
        String find = query.text("find").toLowerCase(Locale.ROOT);
        int limit = query.number("limit", 100, 1_000);
        return BinWork.reading(() -> {
            Bins bins = Bins.of(client);
            List<Entry> found = bins.entries().stream()
                    .filter(entry ->
                            entry.origin().topic().toLowerCase(Locale.ROOT).contains(find))
                    .toList();
            return new JsonObject()
                    .put("hasBin", !bins.isAbsent())
                    .put("found", found.size())
                    .put("bin", found.stream().limit(limit).toList(), Entry::toJson)
                    .putTexts("notes", bins.isAbsent() ? List.of() : bins.gaps());
        });
    }
}
