package io.ottla.compat.generated;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.compat.Installation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The ordinary requests of one subject, such as transactions, from a file in {@code generated/stories}. They are written
 * like {@linkplain Step steps}, with these additions:
 *
 * <ul>
 *   <li>{@code {oneOf: [a, b]}} stands for one of these values.
 *   <li>{@code {keyOf: 2, like: 'log.*'}} gets the {@code name} and a {@code value} of a configuration key of this type of
 *       resource. With {@code dynamic: true}, the key is one that a running broker can change.
 *   <li>{@code fixed: ['validateOnly']} names the fields of a step that get no odd value.
 * </ul>
 *
 * @param given the steps that begin each sequence, unchanged
 * @param steps the steps that the generator draws from, in the order in which a client would send them
 * @param effects the steps that end each sequence. They describe the state, and try what a client may now do
 * @param isPlaced see {@link Sequence#isPlaced}
 */
record Story(String name, List<JsonNode> given, List<JsonNode> steps, List<JsonNode> effects, boolean isPlaced) {
    static List<Story> all() {
        return filesIn("stories").stream().map(Story::read).toList();
    }

    /** The names of the files in a folder below the resources of this package. */
    static List<String> filesIn(String folder) {
        try (Stream<Path> files =
                Files.list(Installation.root().resolve("compat-tests/src/test/resources/generated/" + folder))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Story read(String file) {
        JsonNode story = Json.resource("/generated/stories/" + file);
        return new Story(
                file.replace(".json5", ""),
                story.path("given").valueStream().toList(),
                story.path("steps").valueStream().toList(),
                story.path("effects").valueStream().toList(),
                story.path("placed").asBoolean());
    }
}
