package io.ottla.broker.rest.form;

import io.ottla.broker.schemas.Requester;
import io.ottla.broker.schemas.SchemaService;
import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.image.Catalog;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import io.ottla.registry.payload.Encoder;
import io.ottla.registry.rest.Request;
import io.ottla.registry.rest.Response;
import io.ottla.registry.rest.Rights;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/** Finds or registers the schemas of one request, with the rights that its user has at the registry. */
final class SchemaFinder {
    private static final long PATIENCE_S = 20;

    private final SchemaService service;
    private final Requester user;
    private final String topic;

    /** Each returns the schema or throws the problem, so that a failure is not repeated for each record either. */
    private final Map<Key, Supplier<Found>> outcomes = new HashMap<>();

    private boolean hasCaughtUp;

    record Found(Version version, Format format, Encoder encoder) {}

    private record Key(SchemaWish wish, boolean isKey) {}

    SchemaFinder(SchemaService service, Requester user, String topic) {
        this.service = service;
        this.user = user;
        this.topic = topic;
    }

    Found find(SchemaWish wish, boolean isKey) throws InterruptedException {
        Key key = new Key(wish, isKey);
        if (!outcomes.containsKey(key)) {
            try {
                Found found = parsed(versionFor(wish, isKey), wish);
                outcomes.put(key, () -> found);
            } catch (Problem problem) {
                outcomes.put(key, () -> {
                    throw problem;
                });
            }
        }
        return outcomes.get(key).get();
    }

    private Version versionFor(SchemaWish wish, boolean isKey) throws InterruptedException {
        if (wish.isNamedByRecord() && wish.subject().isEmpty()) {
            int id = wish.id()
                    .orElseThrow(() -> invalid("This subject_name_strategy needs \"schema_id\" or \"subject\""));
            return lookUp(
                    "schema with the id " + id,
                    catalog -> catalog.withId(SubjectName.DEFAULT_CONTEXT, id)
                            .filter(version -> sees(version.subject()))
                            .findFirst());
        }
        SubjectName name = wish.subject().map(SubjectName::parse).orElseGet(() -> SubjectName.ofTopic(topic, isKey));
        if (!sees(name)) {
            throw new Problem(
                    Problem.FORBIDDEN, "Subject '" + name + "' needs the right DESCRIBE on the topic " + name.topic());
        }
        if (wish.id().isPresent() || wish.text().isPresent()) {
            int id = wish.id().isPresent() ? wish.id().getAsInt() : register(name, wish);
            return lookUp(
                    "schema with the id " + id + " in subject '" + name + "'",
                    catalog -> catalog.subject(name).withId(id));
        }
        if (wish.version().isPresent()) {
            int number = wish.version().getAsInt();
            return lookUp(
                    "version " + number + " of subject '" + name + "'",
                    catalog -> catalog.subject(name).version(number).filter(Version::isLive));
        }
        return lookUp(
                "subject '" + name + "'. For data without a schema, set \"type\" to JSON, STRING or BINARY",
                catalog -> catalog.subject(name).latest());
    }

    private boolean sees(SubjectName subject) {
        return user.rights().onTopic(Rights.Operation.DESCRIBE, subject.topic());
    }

    /** Another node may just have registered the schema. */
    private Version lookUp(String what, Function<Catalog, Optional<Version>> search) throws InterruptedException {
        Optional<Version> found = search.apply(service.known().catalog());
        if (found.isEmpty() && !hasCaughtUp) {
            found = search.apply(await(service.catchUp()).catalog());
            hasCaughtUp = true;
        }
        return found.orElseThrow(() -> invalid("The registry has no " + what));
    }

    private int register(SubjectName name, SchemaWish wish) throws InterruptedException {
        String type = wish.format()
                .flatMap(Format::schemaType)
                .orElseThrow(() -> invalid("\"schema\" needs a \"type\": AVRO, JSONSCHEMA or PROTOBUF"));
        String path = "/subjects/"
                + URLEncoder.encode(name.toString(), StandardCharsets.UTF_8).replace("+", "%20") + "/versions";
        JsonObject body = new JsonObject()
                .put("schemaType", type)
                .put("schema", wish.text().orElseThrow());
        Response response = await(service.answer(Request.of("POST", path, body.toString()), user));
        JsonFields json = fieldsOf(response);
        if (response.isOk()) {
            return json.integer("id");
        }
        int code = response.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR
                ? Problem.RETRIABLE
                : response.status() == HttpURLConnection.HTTP_FORBIDDEN ? Problem.FORBIDDEN : Problem.INVALID_SCHEMA;
        throw new Problem(code, "The registry refuses the schema: " + json.text("message"));
    }

    private static JsonFields fieldsOf(Response response) {
        try {
            return new JsonFields(Json.object(response.body()));
        } catch (Json.InvalidJsonException e) {
            throw new IllegalStateException("the registry has responded without JSON", e);
        }
    }

    private Found parsed(Version version, SchemaWish wish) {
        String type = version.schema().type();
        Format format = Format.ofSchemaType(type)
                .filter(found -> wish.format().orElse(found) == found)
                .orElseThrow(() -> invalid("The schema with the id " + version.id() + " has the type " + type));
        try {
            ParsedSchema schema =
                    service.parser().parse(version, service.known().catalog());
            return new Found(version, format, new Encoder(version.id(), schema));
        } catch (InvalidSchemaException e) {
            throw invalid("The schema with the id " + version.id() + " is invalid: " + e.getMessage());
        }
    }

    private static <T> T await(CompletableFuture<T> result) throws InterruptedException {
        try {
            return result.get(PATIENCE_S, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException unavailable) {
            throw new Problem(Problem.RETRIABLE, "The registry cannot be read at the moment. Try again");
        }
    }

    private static Problem invalid(String message) {
        return new Problem(Problem.INVALID_SCHEMA, message);
    }
}
