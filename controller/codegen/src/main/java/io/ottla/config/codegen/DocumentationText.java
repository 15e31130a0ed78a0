package io.ottla.config.codegen;

import java.util.Collection;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;

/**
 * Generates the resource files with the documentation of configuration keys. Each line holds a key's name, a tab and
 * the key's documentation. Line ends and backslashes in the documentation are escaped.
 */
final class DocumentationText {

    private DocumentationText() {}

    static String of(Collection<ConfigKey> keys) {
        StringBuilder out = new StringBuilder();
        for (ConfigKey key : keys) {
            if (key.documentation != null) {
                out.append(key.name)
                        .append('\t')
                        .append(escaped(key.documentation))
                        .append('\n');
            }
        }
        return out.toString();
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\\\").replace("\r", "\\r").replace("\n", "\\n");
    }
}
