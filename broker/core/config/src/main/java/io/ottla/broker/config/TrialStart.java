package io.ottla.broker.config;

import io.ottla.broker.config.provider.ConfigProviders;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.net.tls.TlsException;
import io.ottla.storage.dirs.MetaProperties;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The verdict of a start on some settings. A start ends at its first refusal. A trial leaves the refused key out and
 * tries again, so that it finds the others too.
 *
 * @param ignored the keys that a start accepts, but that would lose their effect
 * @param warnings the other warnings of a start
 */
public record TrialStart(List<Refused> refusals, List<Ignored> ignored, List<String> warnings) {

    public TrialStart(List<Refused> refusals, List<String> warnings) {
        this(refusals, List.of(), warnings);
    }

    /** @param message the start's warning about these keys */
    public record Ignored(List<String> keys, String message) {}

    /** @param key the key at fault; empty if the message is about several keys */
    public record Refused(String key, String message) {}

    /** Tries the keys that a running broker has told. It keeps its secrets and files to itself. */
    public static TrialStart ofDescribed(Map<String, String> keys, List<FeatureKeys> features) {
        // The broker has replaced the variables, so the keys of its config providers have done their work.
        Map<String, String> resolved = new LinkedHashMap<>(keys);
        resolved.keySet().removeIf(key -> key.startsWith(ConfigProviders.KEY + "."));
        return of(GivenKeys.of(resolved), given -> SettingsReader.checkWithoutSecrets(given, features));
    }

    /** Tries the keys of a file, and the certificates and folders that they name. */
    public static TrialStart ofFile(GivenKeys file, List<FeatureKeys> features) {
        return of(file, values -> {
            // Without places, a refusal keeps its key.
            NodeConfig settings = new NodeConfig.Builder(Map.of(), features)
                    .given(new GivenKeys(
                            values,
                            Map.of(),
                            file.newClusterId(),
                            file.byVariables(),
                            file.sources(),
                            file.ofBitnami()))
                    .build();
            try {
                TlsEndpoints.tryOut(settings.tls(settings.configs()));
            } catch (TlsException e) {
                throw new SettingsException(e.getMessage());
            }
            List<String> warnings = Stream.concat(settings.warnings().stream(), unformatted(settings.storage()))
                    .toList();
            return new NodeKeys(settings.configs().given(), Map.of(), Map.of(), warnings);
        });
    }

    /**
     * Compares the keys of a file with what Kafka finds in it. A line that only Ottla applies is refused, since the move
     * would turn it on. So is another reading of a key for logins or rights. A file of variables, or any other that is not Kafka's own, passes.
     */
    public static TrialStart ofKafkasReading(Path file, GivenKeys keys) {
        Map<String, String> ofKafka = PropertiesFile.readAsKafka(file);
        List<Refused> refusals = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        if (GivenKeys.of(ofKafka).tellAnything()) {
            keys.values().forEach((key, value) -> {
                String place = keys.places().get(key);
                if (place == null || !UnknownKeys.isKnown(key) || OttlaKeys.has(key)) {
                    return;
                }
                String other = ofKafka.get(key);
                if (other == null || !inAnySpelling(other).equals(inAnySpelling(value))) {
                    refusals.add(new Refused(
                            "",
                            place + ": Kafka ignores this line, and Ottla would apply it. Remove it, or write " + key
                                    + "=... if it is to hold"));
                } else if (!other.equals(value.trim())) {
                    String difference = place + ": Kafka reads another value for " + key
                            + ", since it keeps quotes and separators, and takes each byte for a letter";
                    // A separator at the end of a list means nothing.
                    if (ProtectingKeys.has(key)
                            && !other.replaceFirst("[,;\\s]+$", "").equals(value.trim())) {
                        refusals.add(new Refused(
                                "", difference + ". Write it without quotes, and letters beyond ASCII as \\uXXXX"));
                    } else {
                        warnings.add(difference);
                    }
                }
            });
        }
        return new TrialStart(refusals, warnings);
    }

    /** The part of a value that both readings of the same line share. */
    private static String inAnySpelling(String value) {
        return value.replaceAll("[^!-~]|[\"',;]", "");
    }

    /** Kafka runs only on formatted folders. A start of Ottla would format the others, and run without the records. */
    private static Stream<String> unformatted(StorageSettings storage) {
        return Stream.concat(storage.logDirs().stream(), Stream.of(storage.metadataLogDir()))
                .distinct()
                .filter(folder -> !Files.isReadable(folder.resolve(MetaProperties.FILE_NAME)))
                .map(folder -> "found no data of Kafka in " + folder.toAbsolutePath()
                        + "; check that the node runs on this machine, with this file and as this user");
    }

    private static TrialStart of(GivenKeys given, Function<Map<String, String>, NodeKeys> start) {
        Map<String, String> left = new LinkedHashMap<>(given.values());
        List<Refused> refusals = new ArrayList<>();
        while (true) {
            try {
                return accepted(refusals, left, start.apply(left));
            } catch (SettingsException e) {
                boolean isOfOneKey = left.remove(e.key()) != null;
                // Any other refusal may be due to a key that was left out.
                if (isOfOneKey || refusals.isEmpty()) {
                    refusals.add(new Refused(e.key(), e.at(given.places()).getMessage()));
                }
                if (!isOfOneKey) {
                    return new TrialStart(refusals, List.of());
                }
            }
        }
    }

    private static TrialStart accepted(List<Refused> refusals, Map<String, String> written, NodeKeys kept) {
        Map<String, List<String>> keysByWarning = new LinkedHashMap<>();
        for (String key : IgnoredKeys.of(written, kept.values())) {
            Pattern asWord = Pattern.compile("(?<![\\w.])" + Pattern.quote(key) + "(?![\\w.])");
            String warning = kept.warnings().stream()
                    .filter(asWord.asPredicate())
                    .findFirst()
                    .orElse(key + " would not hold as it is written; a note has the reason");
            keysByWarning.computeIfAbsent(warning, any -> new ArrayList<>()).add(key);
        }
        return new TrialStart(
                refusals,
                keysByWarning.entrySet().stream()
                        .map(entry -> new Ignored(entry.getValue(), entry.getKey()))
                        .toList(),
                kept.warnings().stream()
                        .filter(warning -> !keysByWarning.containsKey(warning))
                        .toList());
    }
}
