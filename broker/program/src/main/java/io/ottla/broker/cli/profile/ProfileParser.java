package io.ottla.broker.cli.profile;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.config.SettingsException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;

/**
 * Parses profiles by the launcher's {@code profiles.awk}, so that {@code ottla profile} sees what all other commands see.
 *
 * @param launcher the script {@code bin/ottla}
 */
record ProfileParser(Path launcher) {
    private static final int COLUMNS = 4;

    /**
     * A line with a heading or a setting.
     *
     * @param index its place in the file, from 0
     * @param profile empty above the first heading
     * @param key empty for a heading
     */
    record Entry(int index, String profile, String key, String value) {}

    /** @throws SettingsException when a line is wrong; the message begins with its number */
    ProfileFile parse(String text) throws IOException {
        List<Entry> entries = rows(text)
                .lines()
                .map(row -> row.split("\t", COLUMNS))
                .map(row -> new Entry(Integer.parseInt(row[0]) - 1, row[1], row[2], row[3]))
                .toList();
        return new ProfileFile(text.lines().toList(), entries);
    }

    private String rows(String text) throws IOException {
        Path script = launcher.resolveSibling("launcher/profiles.awk");
        ProcessBuilder command = new ProcessBuilder("awk", "-f", script.toString());
        command.environment().put("LC_ALL", "C");
        command.environment().put("wanted", "=");
        Process awk = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try (OutputStream in = awk.getOutputStream()) {
            in.write(text.replace("\0", "").getBytes(UTF_8));
        } catch (IOException endedEarly) {
            // The script stops reading at a wrong line, and its output names that line.
        }
        String output = new String(awk.getInputStream().readAllBytes(), UTF_8);
        if (awk.onExit().join().exitValue() == 0) {
            return output;
        }
        if (output.startsWith("line ")) {
            throw new SettingsException(output.strip());
        }
        throw new IOException("awk cannot run " + script);
    }
}
