package io.ottla.broker.config.provider;

import io.ottla.broker.config.provider.ConfigProvider.NoValueException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The providers that a node's settings name. They replace variables, which may be anywhere in a value and have
 * these forms:
 *
 * <pre>
 *   ${provider:key}   ${provider:path:key}
 * </pre>
 *
 * <p>The value that replaces a variable is not searched for further variables. Text like {@code ${a:b}} stays as it is
 * if there is no provider {@code a}. It may be part of a password. Each call of {@link #resolve} uses its own instance.
 */
public final class ConfigProviders {
    public static final String KEY = "config.providers";

    private static final Pattern VARIABLE =
            Pattern.compile("\\$\\{([^:}\\p{Cntrl}]*):(?:([^:}\\p{Cntrl}]*):)?([^}\\p{Cntrl}]*)}");

    private static final String PACKAGE = "org.apache.kafka.common.config.provider.";
    private static final String ENVIRONMENT = PACKAGE + "EnvVarConfigProvider";
    private static final String FILE = PACKAGE + "FileConfigProvider";
    private static final String FOLDER = PACKAGE + "DirectoryConfigProvider";

    private static final String ALLOWED_NAMES = "allowlist.pattern";
    private static final String ALLOWED_PATHS = "allowed.paths";

    private final Map<String, String> environment;
    private final Map<String, String> values;
    private final Map<String, String> variables = new LinkedHashMap<>();

    private ConfigProviders(Map<String, String> given, Map<String, String> environment) {
        this.values = new LinkedHashMap<>(given);
        this.environment = environment;
    }

    /**
     * Replaces the variables in a node's settings.
     *
     * @throws WrongVariableException if a provider cannot be used or has no value for a variable
     */
    public static ResolvedKeys resolve(Map<String, String> given, Map<String, String> environment) {
        return new ConfigProviders(given, environment).resolved();
    }

    private ResolvedKeys resolved() {
        List<ForbiddenProvider> forbidden = ForbiddenProvider.in(values);
        Map<String, ConfigProvider> providers = new LinkedHashMap<>();
        for (String part : values.getOrDefault(KEY, "").split(",", -1)) {
            String name = part.strip();
            if (!name.isEmpty() && !providers.containsKey(name) && !isForeignAndUnused(name)) {
                providers.put(name, take(name));
            }
        }
        values.replaceAll((key, text) -> text.contains("${") ? replaced(key, text, providers) : text);
        // The check of dynamic changes looks for these keys.
        forbidden.forEach(provider -> values.put(provider.key(), provider.className()));
        return new ResolvedKeys(values, variables);
    }

    /** Such a provider does no harm. Its keys stay in {@link #values}, and get the warning for unknown keys. */
    private boolean isForeignAndUnused(String name) {
        return isForeign(name, values) && values.values().stream().noneMatch(text -> text.contains("${" + name + ":"));
    }

    private static boolean isForeign(String name, Map<String, String> given) {
        return !List.of(ENVIRONMENT, FILE, FOLDER)
                .contains(given.getOrDefault(KEY + "." + name + ".class", "").strip());
    }

    /** Tells if a value has a variable that a plug-in replaces. */
    public static boolean needsPlugin(String text, Map<String, String> given) {
        return Stream.of(given.getOrDefault(KEY, "").split(",", -1))
                .map(String::strip)
                .anyMatch(name -> isForeign(name, given) && text.contains("${" + name + ":"));
    }

    /** Makes a provider from the settings that configure it, and removes them from {@link #values}. */
    private ConfigProvider take(String name) {
        String prefix = KEY + "." + name + ".";
        String classKey = prefix + "class";
        String className = values.getOrDefault(classKey, "").strip();
        ConfigProvider provider = switch (className) {
            case ENVIRONMENT -> new EnvironmentVariables(environment, names(prefix));
            case FILE -> new PropertyFiles(paths(prefix));
            case FOLDER -> new FolderFiles(paths(prefix));
            case "" -> throw wrong(classKey, className, "the class of a provider, such as " + FILE);
            default -> PluginValues.ask(classKey, className, parameters(prefix + "param."), keysFor(name));
        };
        values.remove(classKey);
        for (String key : List.copyOf(values.keySet())) {
            if (key.startsWith(prefix)) {
                throw new WrongVariableException(
                        key, "unknown key " + key + "; correct or remove it, since a misspelled limit has no effect");
            }
        }
        return provider;
    }

    private Map<String, String> parameters(String prefix) {
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String key : List.copyOf(values.keySet())) {
            if (key.startsWith(prefix)) {
                parameters.put(key.substring(prefix.length()), values.remove(key));
            }
        }
        return parameters;
    }

    /** The keys in all variables of a provider, by path. */
    private Map<String, Set<String>> keysFor(String name) {
        return values.values().stream()
                .flatMap(text -> VARIABLE.matcher(text).results())
                .filter(match -> match.group(1).equals(name))
                .collect(Collectors.groupingBy(
                        match -> Objects.requireNonNullElse(match.group(2), ""),
                        Collectors.mapping(match -> match.group(3), Collectors.toSet())));
    }

    private Pattern names(String prefix) {
        String key = prefix + "param." + ALLOWED_NAMES;
        String text = values.getOrDefault(key, ".*");
        values.remove(key);
        try {
            return Pattern.compile(text);
        } catch (PatternSyntaxException e) {
            throw wrong(key, text, "a regular expression");
        }
    }

    private AllowedPaths paths(String prefix) {
        String key = prefix + "param." + ALLOWED_PATHS;
        String text = values.getOrDefault(key, "");
        values.remove(key);
        return AllowedPaths.parse(text)
                .orElseThrow(() -> wrong(key, text, "absolute paths that exist, separated by commas"));
    }

    private static WrongVariableException wrong(String key, String value, String allowed) {
        return new WrongVariableException(
                key, "wrong value for " + key + ": \"" + value + "\" (allowed: " + allowed + ")");
    }

    private String replaced(String key, String text, Map<String, ConfigProvider> providers) {
        List<String> found = new ArrayList<>();
        Matcher matcher = VARIABLE.matcher(text);
        String value = matcher.replaceAll(match -> {
            ConfigProvider provider = providers.get(match.group(1));
            if (provider == null) {
                return Matcher.quoteReplacement(match.group());
            }
            found.add(match.group());
            String path = match.group(2) == null ? "" : match.group(2);
            try {
                return Matcher.quoteReplacement(provider.value(path, match.group(3)));
            } catch (NoValueException e) {
                throw new WrongVariableException(
                        key, "no value for " + key + ": provider " + match.group(1) + " " + e.getMessage());
            }
        });
        if (!found.isEmpty()) {
            variables.put(key, String.join(", ", found));
        }
        return value;
    }
}
