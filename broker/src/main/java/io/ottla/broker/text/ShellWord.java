package io.ottla.broker.text;

/** Writes a name into a command that a user may paste into a shell. */
public final class ShellWord {
    private ShellWord() {}

    /** Returns the name as one word that the shell does not expand. A plain name gets no quotes. */
    public static String of(String name) {
        return name.matches("[\\w./:,@+-]+") ? name : "'" + name.replace("'", "'\\''") + "'";
    }
}
