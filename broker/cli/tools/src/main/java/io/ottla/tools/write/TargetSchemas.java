package io.ottla.tools.write;

import io.ottla.broker.text.json.Json;
import io.ottla.registry.format.JsonForm;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.UndecodableException;
import io.ottla.registry.format.UnencodableException;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.payload.Framed;
import io.ottla.tools.decode.Decoded;
import io.ottla.tools.encode.Doubts;
import io.ottla.tools.encode.Draft;
import io.ottla.tools.registry.LazyRegistry;
import io.ottla.tools.registry.Part;
import io.ottla.tools.registry.RegistryException;
import io.ottla.tools.registry.Subjects;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Makes sure that the target's consumers read the same values from a copied key or value as the source's did. Ids differ
 * between registries, so each record is decoded by the target's registry. The first of these that gives the line's JSON
 * applies:
 *
 * <ol>
 *   <li>its own id, if the topic's subject has that schema or does not exist;
 *   <li>the same payload with the id of a version of the subject;
 *   <li>its own id;
 *   <li>the JSON, encoded by a version of the subject, for example one with the fields in another order.
 * </ol>
 */
final class TargetSchemas {
    private final Part part;
    private final SubjectName subject;
    private final LazyRegistry registry;
    private final Doubts doubts;
    private final Consumer<String> notes;
    private final Map<Framed.Pointer, Boolean> isOfSubject = new HashMap<>();
    private final Set<List<Framed.Pointer>> toldChanges = new HashSet<>();
    private List<Integer> numbers;
    private List<Framed.Id> newestFirst;
    private boolean hasFailed;

    TargetSchemas(Part part, String topic, LazyRegistry registry, Doubts doubts, Consumer<String> notes) {
        this.part = part;
        this.subject = part.subjectOf(topic);
        this.registry = registry;
        this.doubts = doubts;
        this.notes = notes;
    }

    /**
     * Returns other bytes, which begin with their schema's id. Empty if the record keeps its bytes.
     *
     * @param text unedited, and decoded from {@code framed}
     */
    Optional<byte[]> replacementOf(Draft.Text text, Framed framed) {
        try {
            return hasFailed ? Optional.empty() : find(text, framed);
        } catch (RegistryException unknown) {
            fail(framed, unknown);
            return Optional.empty();
        }
    }

    /** Checks copied bytes that were read without a registry. They may also be binary data that looks like an id. */
    void checkUndecoded(Framed framed) {
        if (hasFailed || !(framed.pointer() instanceof Framed.Id id) || id.id() <= 0) {
            return;
        }
        try {
            if (registry.clientIfPresent().isPresent()
                    && (!numbers().isEmpty() || jsonOf(id, framed.payload()).isPresent())) {
                doubts.raise(
                        part,
                        () -> "the " + part.field() + " was read without its schema, and the " + id + " may mean"
                                + " another schema in this cluster; copy it by 'ottla read --json' with the source's"
                                + " --schema-registry");
            }
        } catch (RegistryException unknown) {
            fail(framed, unknown);
        }
    }

    private void fail(Framed framed, RegistryException unknown) {
        hasFailed = true;
        doubts.raise("the " + part.field() + "'s " + framed.pointer() + " may mean another schema in this cluster,"
                + " whose registry cannot be asked: " + unknown.getMessage());
    }

    private Optional<byte[]> find(Draft.Text text, Framed framed) {
        Framed.Pointer own = framed.pointer();
        boolean isReadAlike = isReadAlike(text, own, framed.payload());
        if (isReadAlike && isOfSubject.computeIfAbsent(own, this::suitsSubject)) {
            return Optional.empty();
        }
        for (Framed.Id id : versions()) {
            if (isReadAlike(text, id, framed.payload()) && isValid(id, framed.payload())) {
                byte[] payload = new byte[framed.payload().remaining()];
                framed.payload().duplicate().get(payload);
                return changed(own, id, payload);
            }
        }
        if (isReadAlike) {
            return Optional.empty();
        }
        for (Framed.Id id : versions()) {
            Optional<byte[]> payload = encoded(text, id);
            if (payload.isPresent()) {
                return changed(own, id, payload.get());
            }
        }
        doubts.raise("this cluster's registry would not give the same values for the " + part.field() + "s with the "
                + own + " of their source. Add their schema by 'ottla schemas register " + subject + " FILE', or"
                + " convert them to the subject's latest version by --encode --" + part.field() + "-version latest");
        return Optional.empty();
    }

    private Optional<byte[]> changed(Framed.Pointer own, Framed.Id id, byte[] payload) {
        if (toldChanges.add(List.of(own, id))) {
            notes.accept(part.field() + "s with the schema " + own + " get the " + id + " of the subject '" + subject
                    + "', which gives the same values in this cluster");
        }
        return Optional.of(id.before(payload));
    }

    private boolean isReadAlike(Draft.Text text, Framed.Pointer pointer, ByteBuffer payload) {
        try {
            ParsedSchema schema = schemaOf(pointer);
            return Decoded.checksumOf(schema.toJson(payload))
                            == text.original().orElseThrow().checksum()
                    && (text.types().isEmpty()
                            || schema.typesIn(payload)
                                    .entrySet()
                                    .containsAll(text.types().entrySet()));
        } catch (UndecodableException other) {
            return false;
        }
    }

    /** Each JSON Schema decodes any JSON. */
    private boolean isValid(Framed.Id id, ByteBuffer payload) {
        try {
            schemaOf(id).check(payload);
            return true;
        } catch (UndecodableException invalid) {
            return false;
        }
    }

    /** Empty unless the payload has exactly the text's values, in any order. */
    private Optional<byte[]> encoded(Draft.Text text, Framed.Id id) {
        try {
            ParsedSchema schema = schemaOf(id);
            byte[] payload =
                    schema.write(text.json(), text.types(), JsonForm.PLAIN).bytes();
            Object values = Json.value(schema.toJson(ByteBuffer.wrap(payload)));
            return Objects.equals(values, Json.value(text.json())) ? Optional.of(payload) : Optional.empty();
        } catch (UndecodableException | UnencodableException | Json.InvalidJsonException misfit) {
            return Optional.empty();
        }
    }

    private Optional<String> jsonOf(Framed.Id id, ByteBuffer payload) {
        try {
            return Optional.of(schemaOf(id).toJson(payload));
        } catch (UndecodableException other) {
            return Optional.empty();
        }
    }

    private ParsedSchema schemaOf(Framed.Pointer pointer) throws UndecodableException {
        return registry.schemas().find(pointer, subject);
    }

    private boolean suitsSubject(Framed.Pointer pointer) {
        return numbers().isEmpty()
                || subjects()
                        .schema(pointer, subject)
                        .filter(schema -> subjects().hasEverHad(subject, schema))
                        .isPresent();
    }

    private List<Integer> numbers() {
        if (numbers == null) {
            numbers = subjects().numbers(subject);
        }
        return numbers;
    }

    private List<Framed.Id> versions() {
        if (newestFirst == null) {
            newestFirst = numbers().reversed().stream()
                    .flatMap(number -> subjects().version(subject, number.toString()).stream())
                    .map(stored -> new Framed.Id(stored.id()))
                    .toList();
        }
        return newestFirst;
    }

    private Subjects subjects() {
        return new Subjects(registry.client());
    }
}
