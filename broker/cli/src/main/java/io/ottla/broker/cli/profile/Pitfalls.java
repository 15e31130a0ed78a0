package io.ottla.broker.cli.profile;

import io.ottla.broker.text.FileText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.TreeSet;

/** Finds the settings of a client that work when its profile is added, but not in each folder or for each tool. */
public final class Pitfalls {
    private Pitfalls() {}

    /** Returns a sentence for each. They name keys, and no values. */
    public static List<String> in(Path settings) {
        Properties asKafka = new Properties();
        Properties asWritten = new Properties();
        try {
            byte[] bytes = Files.readAllBytes(settings);
            asKafka.load(new ByteArrayInputStream(bytes));
            asWritten.load(new StringReader(FileText.textOf(bytes)));
        } catch (IOException | IllegalArgumentException toldAtTheFirstUse) {
            return List.of();
        }
        List<String> found = new ArrayList<>();
        for (String key : new TreeSet<>(asKafka.stringPropertyNames())) {
            if (!key.matches("(ssl|sasl)\\.[\\w.]+")) {
                continue;
            }
            String value = asKafka.getProperty(key);
            if (key.endsWith(".location") && !value.matches("\\s*([/$].*)?")) {
                found.add(key + " is a relative path, so the profile works in one folder only; write the whole path");
            }
            if (!value.equals(asWritten.getProperty(key, value))) {
                found.add("Kafka's tools misread the letters beyond ASCII in " + key + "; write them as \\u00e4 for ä");
            }
        }
        return Collections.unmodifiableList(found);
    }
}
