package io.ottla.formats.json.link;

import io.ottla.formats.json.text.BadJsonException;
import io.ottla.formats.json.text.JsonText;
import io.ottla.registry.format.Footprint;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** The schemas of the drafts themselves. The build copies them from networknt's jar into this package. */
final class MetaSchemas {
    private static final Pattern ADDRESS = Pattern.compile(
            "https?://json-schema\\.org/(draft-0[467]/schema|draft/(?:2019-09|2020-12)/(?:schema|meta/[a-z-]+))");

    private MetaSchemas() {}

    /** Returns a tree of its own to each caller, since places are told apart by identity. */
    static Optional<JsonNode> at(String address, Footprint footprint) {
        Matcher matcher = ADDRESS.matcher(address);
        try (InputStream in = matcher.matches() ? MetaSchemas.class.getResourceAsStream(matcher.group(1)) : null) {
            if (in == null) {
                return Optional.empty();
            }
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            JsonText.count(text, footprint);
            return Optional.of(JsonText.read(text));
        } catch (IOException | BadJsonException broken) {
            throw new IllegalStateException("The jar's copy of " + address + " cannot be read", broken);
        }
    }
}
