package io.ottla.registry.image;

import java.util.List;

/**
 * A subject in its context, written {@code :.context:name}, or only {@code name} in the default context. With an empty
 * name, it stands for the context itself.
 *
 * @param context begins with a dot. The default context is the dot alone
 */
public record SubjectName(String context, String name) implements Comparable<SubjectName> {
    public static final String DEFAULT_CONTEXT = ".";

    /** Holds the settings of the whole registry. */
    public static final SubjectName GLOBAL = new SubjectName(DEFAULT_CONTEXT, "");

    /** Holds the defaults below those of {@link #GLOBAL}. In Confluent's registry, only these reach named contexts. */
    public static final SubjectName ALL_CONTEXTS = new SubjectName(".__GLOBAL", "");

    public static SubjectName parse(String text) {
        return parse(text, DEFAULT_CONTEXT);
    }

    /** @param context applies if the text names none */
    public static SubjectName parse(String text, String context) {
        if (!text.startsWith(":.")) {
            return new SubjectName(context, text);
        }
        int end = text.indexOf(':', 1);
        return end < 0
                ? new SubjectName(text.substring(1), "")
                : new SubjectName(text.substring(1, end), text.substring(end + 1));
    }

    /** The subject that serializers use for a topic by default. */
    public static SubjectName ofTopic(String topic, boolean isKey) {
        return new SubjectName(DEFAULT_CONTEXT, topic + (isKey ? "-key" : "-value"));
    }

    public boolean isContext() {
        return name.isEmpty();
    }

    /** True for the scopes that have settings even if none was made. */
    public boolean hasDefaults() {
        return equals(GLOBAL) || equals(ALL_CONTEXTS);
    }

    /** Tells if this names the context of {@code subject}, or all contexts. */
    public boolean contains(SubjectName subject) {
        return isContext() && (context.equals(subject.context) || equals(ALL_CONTEXTS));
    }

    /** The topic whose ACLs hold for this subject. */
    public String topic() {
        for (String ending : List.of("-key", "-value")) {
            if (name.endsWith(ending) && name.length() > ending.length()) {
                return name.substring(0, name.length() - ending.length());
            }
        }
        return name;
    }

    /** The names whose settings hold for this one, the closest first. */
    public List<SubjectName> scopes() {
        return equals(ALL_CONTEXTS) ? List.of(this) : List.of(this, new SubjectName(context, ""), GLOBAL, ALL_CONTEXTS);
    }

    @Override
    public int compareTo(SubjectName other) {
        int order = context.compareTo(other.context);
        return order != 0 ? order : name.compareTo(other.name);
    }

    @Override
    public String toString() {
        // A name that looks like a context keeps its prefix, so that it parses to the same subject.
        return context.equals(DEFAULT_CONTEXT) && !name.startsWith(":.") ? name : ":" + context + ":" + name;
    }
}
