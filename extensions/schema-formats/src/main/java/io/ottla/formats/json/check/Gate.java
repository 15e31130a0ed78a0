package io.ottla.formats.json.check;

import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.keyword.AbstractKeywordValidator;
import com.networknt.schema.keyword.Keyword;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.path.NodePath;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.StringNode;

/** The keyword by which networknt calls back for a subschema. */
final class Gate implements Keyword {
    private static final String NAME = "gate";

    /** Checks a value, and adds its faults to the context. */
    interface Passage {
        void check(ExecutionContext context, JsonNode value, NodePath at);
    }

    /** The keyword's value. It poses as a string, since networknt prints subschemas into its errors. */
    private static final class Carrier extends StringNode {
        private final transient Passage passage;

        Carrier(Passage passage) {
            super("");
            this.passage = passage;
        }
    }

    /** Returns a schema that has only this keyword. */
    static JsonNode to(Passage passage) {
        return JsonNodeFactory.instance.objectNode().set(NAME, new Carrier(passage));
    }

    @Override
    public String getValue() {
        return NAME;
    }

    @Override
    public KeywordValidator newValidator(SchemaLocation location, JsonNode json, Schema parent, SchemaContext unused) {
        Passage passage = ((Carrier) json).passage;
        return new AbstractKeywordValidator(NAME, json, location) {
            @Override
            public void validate(ExecutionContext context, JsonNode value, JsonNode root, NodePath at) {
                passage.check(context, value, at);
            }
        };
    }
}
