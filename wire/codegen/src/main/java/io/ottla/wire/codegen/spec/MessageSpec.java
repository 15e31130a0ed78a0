package io.ottla.wire.codegen.spec;

import java.util.List;
import java.util.OptionalInt;

/**
 * The specification of a message, from one of Kafka's JSON files. Immutable.
 *
 * @param fileName the name of the file
 * @param apiKey the id of the API or record type, if the message has one
 * @param validVersions the existing versions; {@link Versions#NONE} for a removed message
 * @param flexibleVersions the versions with compact encodings and tagged fields
 * @param latestVersionUnstable tells if the highest version may still change
 * @param listeners the listeners that accept a request: {@code broker}, {@code controller}
 * @param top the message's own fields
 * @param structs all structs of the message, in order of appearance
 */
public record MessageSpec(
        String fileName,
        OptionalInt apiKey,
        Kind kind,
        Versions validVersions,
        Versions flexibleVersions,
        boolean latestVersionUnstable,
        List<String> listeners,
        StructSpec top,
        List<StructSpec> structs) {

    /** The kind of message. */
    public enum Kind {
        REQUEST,
        RESPONSE,
        HEADER,
        /** A record of the metadata log or of remote storage. */
        METADATA,
        COORDINATOR_KEY,
        COORDINATOR_VALUE,
        DATA
    }

    public MessageSpec {
        listeners = List.copyOf(listeners);
        structs = List.copyOf(structs);
    }

    public String name() {
        return top.name();
    }

    public StructSpec struct(String name) {
        return structs.stream()
                .filter(struct -> struct.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new SpecException(name() + ": no struct " + name));
    }
}
