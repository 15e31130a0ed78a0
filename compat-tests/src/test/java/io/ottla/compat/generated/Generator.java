package io.ottla.compat.generated;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ApiMessageType.ListenerType;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;

/** Makes one sequence from a story and a seed. */
final class Generator {
    private static final int STEPS_MIN = 8;
    private static final int STEPS_MAX = 24;

    private final Story story;
    private final ConfigKeys keys;
    private final Dice dice;
    private final OddValues oddValues;

    /** True if a user with some random rights sends most steps. */
    private final boolean isOfUser;

    private Generator(Story story, ConfigKeys keys, long seed) {
        this.story = story;
        this.keys = keys;
        dice = new Dice(seed);
        oddValues = new OddValues(dice);
        isOfUser = dice.percent(20);
    }

    static Sequence generate(Story story, ConfigKeys keys, long seed) {
        return new Generator(story, keys, seed).generate();
    }

    private Sequence generate() {
        List<Step> steps = new ArrayList<>();
        story.given().forEach(written -> steps.add(Step.of(chosen(written))));
        if (isOfUser) {
            steps.add(grants());
        }
        // Mostly follows the story, so that the odd requests also meet its later states.
        int next = 0;
        for (int left = STEPS_MIN + dice.below(STEPS_MAX - STEPS_MIN); left > 0; left--) {
            boolean isInOrder = dice.percent(60);
            JsonNode written =
                    isInOrder ? story.steps().get(next++ % story.steps().size()) : dice.oneOf(story.steps());
            steps.add(Guards.applyTo(varied(chosen(written), dice.percent(isInOrder ? 20 : 80))));
        }
        story.effects().forEach(written -> steps.add(Step.of(chosen(written))));
        return new Sequence(steps, story.isPlaced());
    }

    private Step varied(JsonNode written, boolean isOdd) {
        Step plain = Step.of(written);
        ApiKeys api = plain.api();
        short version = written.has("version") || dice.percent(50)
                ? plain.version()
                : (short) (api.oldestVersion() + dice.below(plain.version() - api.oldestVersion() + 1));
        FieldSpec spec = FieldSpec.ofRequest(api, version);
        JsonNode ordinary = inVersion(plain.body(), spec);
        Set<String> fixed =
                written.path("fixed").valueStream().map(JsonNode::asText).collect(Collectors.toSet());
        JsonNode body = ordinary;
        for (int count = isOdd ? 1 + dice.below(4) / 3 : 0; count > 0; count--) {
            body = oddValues.addTo(body, spec, fixed);
        }
        return new Step(api, version, written.has("by") ? plain.sender() : senderOf(api), body, plain.keep(), ordinary);
    }

    private Sender senderOf(ApiKeys api) {
        if (!api.inScope(ListenerType.BROKER)) {
            return Sender.CONTROLLER;
        }
        if (isOfUser && dice.percent(80)) {
            return Sender.USER;
        }
        if (api.inScope(ListenerType.CONTROLLER) && api != ApiKeys.FETCH && dice.percent(25)) {
            return Sender.CONTROLLER;
        }
        return dice.percent(4) ? Sender.OTHER_BROKER : Sender.ADMIN;
    }

    /** Makes the choices that a story leaves open. */
    private JsonNode chosen(JsonNode written) {
        if (written.has("oneOf")) {
            return chosen(dice.oneOf(written.get("oneOf").valueStream().toList()));
        }
        if (written.isArray()) {
            return Json.array().addAll(written.valueStream().map(this::chosen).toList());
        }
        if (!written.isObject()) {
            return written;
        }
        ObjectNode struct = written.has("keyOf") ? keys.draw(written, dice) : Json.object();
        written.forEachEntry((name, value) -> struct.set(name, chosen(value)));
        return struct;
    }

    /** Drops the fields that this version lacks. */
    private static JsonNode inVersion(JsonNode value, FieldSpec spec) {
        if (!spec.type().equals(FieldSpec.STRUCT) || !value.isContainerNode()) {
            return value;
        }
        if (value.isArray()) {
            return Json.array()
                    .addAll(value.valueStream()
                            .map(element -> inVersion(element, spec))
                            .toList());
        }
        ObjectNode struct = Json.object();
        for (FieldSpec field : spec.fields()) {
            if (value.has(field.name())) {
                struct.set(field.name(), inVersion(value.get(field.name()), field));
            }
        }
        return struct;
    }

    /** Allows the user all, some or none of the operations on each resource that the stories use. */
    private Step grants() {
        ArrayNode acls = Json.array();
        grant(acls, ResourceType.TOPIC, "$topic");
        grant(acls, ResourceType.TOPIC, "$other");
        grant(acls, ResourceType.GROUP, "$group");
        grant(acls, ResourceType.TRANSACTIONAL_ID, "$transaction");
        grant(acls, ResourceType.CLUSTER, "kafka-cluster");
        return Step.of("{CreateAcls: {creations: %s}}", acls);
    }

    private void grant(ArrayNode acls, ResourceType type, String name) {
        IntStream operations = dice.percent(50)
                ? IntStream.of(AclOperation.ALL.code())
                : IntStream.rangeClosed(AclOperation.READ.code(), AclOperation.IDEMPOTENT_WRITE.code())
                        .filter(code -> dice.percent(20));
        operations.forEach(operation -> acls.addObject()
                .put("resourceType", type.code())
                .put("resourceName", name)
                .put("principal", "User:" + Layout.USER)
                .put("host", "*")
                .put("operation", operation)
                .put("permissionType", 3));
    }
}
