package io.ottla.tools;

import java.lang.reflect.Field;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Lets {@code kafka-topics --create} send Ottla's own keys. The tool refuses each key that Kafka's table lacks, so the
 * keys in its arguments are added to that table. The broker checks their names and values.
 */
final class OwnTopicKeys {
    static final String TOOL = "org.apache.kafka.tools.TopicCommand";

    private static final Pattern SETTING = Pattern.compile("(?:--?con[a-z]*=)?\\s*(ottla\\.[^=\\s]+)\\s*=");

    private OwnTopicKeys() {}

    static void allow(ToolArguments arguments) throws ReflectiveOperationException {
        for (String word : arguments.words()) {
            Matcher setting = SETTING.matcher(word);
            if (setting.lookingAt()) {
                define(setting.group(1));
            }
        }
    }

    private static void define(String key) throws ReflectiveOperationException {
        Field field = Class.forName("org.apache.kafka.storage.internals.log.LogConfig")
                .getDeclaredField("CONFIG");
        field.setAccessible(true);
        ConfigDef table = (ConfigDef) field.get(null);
        if (!table.names().contains(key)) {
            table.defineInternal(key, ConfigDef.Type.STRING, null, ConfigDef.Importance.LOW);
        }
    }
}
