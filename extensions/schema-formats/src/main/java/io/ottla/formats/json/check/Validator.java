package io.ottla.formats.json.check;

import com.networknt.schema.Error;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.DialectId;
import com.networknt.schema.keyword.KeywordType;
import com.networknt.schema.keyword.NonValidationKeyword;
import com.networknt.schema.path.NodePath;
import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.pattern.Regex;
import io.ottla.formats.json.pattern.TooCostlyException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import tools.jackson.databind.JsonNode;

/** Checks values against nodes, which it prepares at their first use. Any thread may use it. */
public final class Validator {
    /** Enough for four subschemas on each level of a record, and little enough for the usual stack of 1 MiB. */
    private static final int DEPTH_MAX = 400;

    private static final int MEMBERS_A_STEP = 8;
    private static final int CHARACTERS_A_STEP = 256;
    private static final int DIGITS_A_STEP = 8;
    private static final int STEPS_OF_NOTE = 16;

    /** It lacks {@code $ref}, and so each way to load something. */
    private static final Dialect DIALECT = Dialect.builder(DialectId.DRAFT_2020_12)
            .specificationVersion(SpecificationVersion.DRAFT_2020_12)
            .keyword(new Gate())
            // "contains" applies these two only if the dialect names them.
            .keyword(new NonValidationKeyword("minContains"))
            .keyword(new NonValidationKeyword("maxContains"))
            .keywords(List.of(
                    KeywordType.TYPE,
                    KeywordType.MIN_LENGTH,
                    KeywordType.MAX_LENGTH,
                    KeywordType.MIN_ITEMS,
                    KeywordType.MAX_ITEMS,
                    KeywordType.MIN_PROPERTIES,
                    KeywordType.MAX_PROPERTIES,
                    KeywordType.PREFIX_ITEMS,
                    KeywordType.ITEMS,
                    KeywordType.CONTAINS,
                    KeywordType.UNEVALUATED_ITEMS,
                    KeywordType.PROPERTIES,
                    KeywordType.PATTERN_PROPERTIES,
                    KeywordType.ADDITIONAL_PROPERTIES,
                    KeywordType.REQUIRED,
                    KeywordType.PROPERTY_NAMES,
                    KeywordType.UNEVALUATED_PROPERTIES,
                    KeywordType.ALL_OF,
                    KeywordType.ANY_OF,
                    KeywordType.ONE_OF,
                    KeywordType.NOT,
                    KeywordType.IF_THEN_ELSE))
            .unknownKeywordFactory((keyword, context) -> null)
            .build();

    /** The meter of the running check. networknt gives a pattern nothing but the text. */
    private static final ThreadLocal<LongConsumer> METER = new ThreadLocal<>();

    private record Prepared(Schema schema, List<ExactCheck> checks, long steps) {}

    private final Map<Node, Prepared> prepared = new ConcurrentHashMap<>();
    private final Map<Node, Schema> entrances = new ConcurrentHashMap<>();
    private final Map<String, Regex> namePatterns = new ConcurrentHashMap<>();
    private final SchemaRegistry registry = SchemaRegistry.builder()
            .defaultDialectId(DIALECT.getId())
            .dialectRegistry((id, _) -> DIALECT)
            .schemaRegistryConfig(SchemaRegistryConfig.builder()
                    .messageSource((key, fallback, locale, arguments) -> Faults.complaint(key, arguments))
                    .regularExpressionFactory(
                            source -> name -> namePatterns.get(source).finds(name, METER.get()))
                    .build())
            .build();

    /**
     * Returns a clause about one fault of the value, if it has any.
     *
     * @param meter gets the steps, and throws to end the check
     * @throws TooCostlyException if the check needs too much stack
     */
    public Optional<String> faultOf(Node node, JsonNode value, LongConsumer meter) {
        return errors(node, value, meter).stream().findFirst().map(Faults::describe);
    }

    /** Like {@link #faultOf}, but without the words. */
    public boolean accepts(Node node, JsonNode value, LongConsumer meter) {
        return errors(node, value, meter).isEmpty();
    }

    private List<Error> errors(Node node, JsonNode value, LongConsumer meter) {
        METER.set(meter);
        try {
            return entrances
                    .computeIfAbsent(node, root -> registry.getSchema(gateTo(root)))
                    .validate(value);
        } catch (StackOverflowError overflow) {
            // Only on a thread with an unusually small stack. A check changes nothing but the caches.
            throw new TooCostlyException("needs too much stack");
        } finally {
            METER.remove();
        }
    }

    private JsonNode gateTo(Node node) {
        Node target = node.resolved();
        return Gate.to((context, value, at) -> check(target, context, value, at));
    }

    private Prepared prepare(Node node) {
        Rendering rendering = new Rendering(node, this::gateTo);
        rendering.namePatterns().forEach(regex -> namePatterns.put(regex.source(), regex));
        return new Prepared(registry.getSchema(rendering.schema()), rendering.checks(), rendering.steps());
    }

    /** The context has the errors of the current branch. One is enough to fail it, so no more are kept or looked for. */
    private void check(Node node, ExecutionContext context, JsonNode value, NodePath at) {
        LongConsumer meter = METER.get();
        meter.accept(1);
        List<Error> errors = context.getErrors();
        if (!errors.isEmpty() || node.rules().isEmpty()) {
            return;
        }
        // A node is two schemas for networknt: its gate, and itself.
        if (context.getEvaluationSchema().size() > 2 * DEPTH_MAX) {
            throw new TooCostlyException("goes through more than " + DEPTH_MAX + " nested subschemas");
        }
        Prepared own = prepared.computeIfAbsent(node, this::prepare);
        meter.accept(own.steps() + stepsOfSize(value) + stepsOfNotes(context, value, at));
        for (ExactCheck check : own.checks()) {
            if (!check.passes().test(value, meter)) {
                errors.add(Error.builder()
                        .instanceLocation(at)
                        .evaluationPath(context.getEvaluationPath())
                        .messageSupplier(check::complaint)
                        .build());
                return;
            }
        }
        own.schema().validate(context, value, value, at);
        if (errors.size() > 1) {
            meter.accept(errors.size());
            Error best = Collections.max(errors, Faults.BY_DETAIL);
            errors.clear();
            errors.add(best);
        }
    }

    private static long stepsOfSize(JsonNode value) {
        if (value.isString()) {
            return value.stringValue().length() / CHARACTERS_A_STEP;
        }
        if (value.isBigDecimal()) {
            long units = value.decimalValue().precision() / DIGITS_A_STEP;
            return units * units / DIGITS_A_STEP;
        }
        return value.size() / MEMBERS_A_STEP;
    }

    /** For the keywords "unevaluated...", networknt notes what each subschema has seen, and reads the notes again and again. */
    private static long stepsOfNotes(ExecutionContext context, JsonNode value, NodePath at) {
        boolean takesNotes = context.isUnevaluatedPropertiesPresent() || context.isUnevaluatedItemsPresent();
        if (!takesNotes || !value.isContainer()) {
            return 0;
        }
        long notes =
                context.getAnnotations().asMap().getOrDefault(at, List.of()).size();
        return STEPS_OF_NOTE
                + value.size()
                + notes * context.getEvaluationSchema().size() / MEMBERS_A_STEP;
    }
}
