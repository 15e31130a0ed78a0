package io.ottla.broker.text.option.profile;

import io.ottla.broker.text.FileText;
import io.ottla.broker.text.NotTextException;
import io.ottla.broker.text.option.WrongUseException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A user's profiles. A command takes the profile of {@code --profile}, or else that of {@value #VARIABLE}, or else that
 * of {@code ottla profile use}.
 *
 * @param path the file of profiles, which may be missing
 * @param variables the environment
 */
public record Profiles(Path path, Map<String, String> variables) {
    public static final String VARIABLE = "OTTLA_PROFILE";

    /** The system property with the file's path. {@code bin/ottla} sets it. */
    public static final String PATH_PROPERTY = "ottla.profiles";

    /** The system property with the names of all profiles, if this process's command has taken none of them. */
    private static final String UNUSED_PROPERTY = "ottla.profiles.unused";

    public static Profiles ofUser() {
        return new Profiles(Path.of(System.getProperty(PATH_PROPERTY, "profiles")), System.getenv());
    }

    /** Returns the end of an error about the default address. It names the profiles, if the command has taken none. */
    public static String adviceIfUnused() {
        String names = System.getProperty(UNUSED_PROPERTY);
        return names == null ? "" : ". No profile is in use; add --profile NAME, with one of: " + names;
    }

    /** @throws WrongUseException if the file is unreadable, or has a wrong line */
    public ProfileFile read() {
        try {
            return ProfileFile.parse(Files.exists(path) ? FileText.read(path) : "");
        } catch (AccessDeniedException _) {
            throw new WrongUseException("cannot read " + path + ": permission denied");
        } catch (NotTextException refused) {
            throw new WrongUseException("cannot read " + path + ": " + refused.getReason());
        } catch (IOException unreadable) {
            throw new WrongUseException("cannot read " + path + ": " + unreadable.getMessage());
        } catch (WrongUseException wrongLine) {
            throw new WrongUseException(path + ", " + wrongLine.getMessage());
        }
    }

    /** Returns the name in {@value #VARIABLE}. */
    public Optional<String> ofVariable() {
        return Optional.ofNullable(variables.get(VARIABLE)).filter(name -> !name.isEmpty());
    }

    /**
     * Returns the address and the settings that a profile adds to a command line. A command line with an address gets
     * nothing, so that the profile's login does not reach another cluster. A command line with settings gets only the
     * address.
     *
     * @throws WrongUseException if the profile or its settings are missing, or if the options contradict each other
     */
    public Optional<Profile> choose(ClusterOptions given) {
        // An empty variable in a script must not stand for the profile in use.
        if (given.profile().equals(Optional.of(""))) {
            throw new WrongUseException("--profile needs a name; see 'ottla profile list'");
        }
        if (given.hasAddress()) {
            if (given.profile().isPresent()) {
                throw new WrongUseException(
                        "--profile does not go with an address; leave out one, and give the login by --command-config");
            }
            return Optional.empty();
        }
        ProfileFile file = read();
        Optional<String> name = given.profile().or(this::ofVariable).or(file::used);
        if (name.isEmpty()) {
            noteUnused(file.names());
            return Optional.empty();
        }
        Profile stored = file.get(name.get());
        Optional<String> settings = given.hasSettings() ? Optional.empty() : settingsOf(stored);
        return Optional.of(new Profile(stored.name(), stored.bootstrapServer(), settings));
    }

    private static void noteUnused(List<String> names) {
        if (!names.isEmpty()) {
            System.setProperty(UNUSED_PROPERTY, String.join(",", names));
        }
    }

    /** A relative path starts at the folder of the profiles. */
    private Optional<String> settingsOf(Profile profile) {
        Optional<Path> file = profile.commandConfig().map(this::withHome).map(path::resolveSibling);
        if (file.isPresent() && !Files.isReadable(file.get())) {
            throw new WrongUseException(
                    "cannot read " + file.get() + ", which the profile " + profile.name() + " names");
        }
        return file.map(Path::toString);
    }

    /** Replaces "~/" at the beginning of a path, as a shell does. */
    public String withHome(String file) {
        return file.startsWith("~/") ? variables.getOrDefault("HOME", "") + file.substring(1) : file;
    }
}
