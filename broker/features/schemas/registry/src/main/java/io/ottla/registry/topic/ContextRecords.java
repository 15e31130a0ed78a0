package io.ottla.registry.topic;

import io.ottla.broker.text.json.CompactJson;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.registry.image.Catalog;
import io.ottla.registry.image.SubjectName;
import java.util.List;
import java.util.Optional;
import org.pcollections.PSet;
import org.pcollections.TreePSet;

/**
 * The contexts that have a record of their own. Ottla finds contexts by their versions, but Confluent's registry lists and
 * searches only these.
 */
record ContextRecords(PSet<String> stored) {
    static final ContextRecords NONE = new ContextRecords(TreePSet.empty());
    static final String KEY_TYPE = "CONTEXT";

    /** The missing records that one batch adds. */
    private static final int ADDED_MAX = 100;

    ContextRecords after(JsonFields key, boolean hasValue) {
        String context = key.text("context");
        return new ContextRecords(hasValue ? stored.plus(context) : stored.minus(context));
    }

    List<TopicRecord> missingFor(Catalog catalog) {
        return catalog.contexts().stream()
                .filter(context -> !context.equals(SubjectName.DEFAULT_CONTEXT) && !stored.contains(context))
                .limit(ADDED_MAX)
                .map(ContextRecords::recordOf)
                .toList();
    }

    private static TopicRecord recordOf(String context) {
        String fields = "\"tenant\":\"default\",\"context\":" + CompactJson.of(context);
        return new TopicRecord(
                "{\"keytype\":\"" + KEY_TYPE + "\"," + fields + ",\"magic\":0}", Optional.of("{" + fields + "}"));
    }
}
