package io.ottla.wire.codegen;

import io.ottla.wire.codegen.spec.MessageSpec;
import io.ottla.wire.codegen.spec.SpecException;
import io.ottla.wire.codegen.spec.SpecParser;
import io.ottla.wire.codegen.spec.StructSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Message specs; those of one folder are sorted by file name. Immutable. */
public record Catalog(List<MessageSpec> messages) {
    public Catalog {
        messages = List.copyOf(messages);
    }

    /** Reads every {@code .json} file under {@code folders}. */
    public static Catalog read(Path... folders) throws IOException {
        SpecParser parser = new SpecParser();
        List<MessageSpec> messages = new ArrayList<>();
        for (Path file : specFiles(folders)) {
            messages.add(parser.parse(file.getFileName().toString(), Files.readString(file)));
        }
        return new Catalog(shareStability(messages));
    }

    static List<Path> specFiles(Path... folders) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path folder : folders) {
            files.addAll(specFilesIn(folder));
        }
        return files;
    }

    private static List<Path> specFilesIn(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".json"))
                    .sorted(Comparator.comparing(file -> file.getFileName().toString()))
                    .toList();
        }
    }

    public List<MessageSpec> ofKind(MessageSpec.Kind kind) {
        return messages.stream()
                .filter(message -> message.kind() == kind)
                .sorted(Comparator.comparingInt(message -> message.apiKey().orElse(-1)))
                .toList();
    }

    /** The messages of a kind, by id. */
    public Map<Integer, MessageSpec> byApiKey(MessageSpec.Kind kind) {
        return ofKind(kind).stream()
                .collect(Collectors.toMap(message -> message.apiKey().orElseThrow(), Function.identity()));
    }

    /**
     * Copies {@code latestVersionUnstable} from requests to their responses. Only the specs of requests have this
     * field.
     */
    private static List<MessageSpec> shareStability(List<MessageSpec> messages) {
        Map<Integer, MessageSpec> requests = new HashMap<>();
        for (MessageSpec message : messages) {
            if (message.kind() == MessageSpec.Kind.REQUEST) {
                requests.put(message.apiKey().orElseThrow(), message);
            }
        }
        return messages.stream()
                .map(message ->
                        message.kind() == MessageSpec.Kind.RESPONSE ? withStability(message, requests) : message)
                .toList();
    }

    private static MessageSpec withStability(MessageSpec response, Map<Integer, MessageSpec> requests) {
        MessageSpec request = requests.get(response.apiKey().orElseThrow());
        if (request == null || !request.validVersions().equals(response.validVersions())) {
            throw new SpecException(response.name() + " has no request with the same versions");
        }
        StructSpec top = response.top();
        return new MessageSpec(
                response.fileName(),
                response.apiKey(),
                response.kind(),
                response.validVersions(),
                response.flexibleVersions(),
                request.latestVersionUnstable(),
                response.listeners(),
                top,
                response.structs());
    }
}
