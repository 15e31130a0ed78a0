package io.ottla.compat.scripts;

import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A client in another language. Its program has three commands:
 *
 * <pre>
 * version                        prints the client's version
 * write BOOTSTRAP TOPIC CODEC    sends the lines of its input, "key TAB value", as one batch
 * read BOOTSTRAP TOPIC COUNT     prints the first COUNT records as lines "offset TAB key TAB value"
 * </pre>
 */
final class ProgramPeer implements Peer {
    private static final Duration AT_MOST = Duration.ofMinutes(1);

    private final ClientProgram client;
    private final String bootstrap;
    private final String version;

    ProgramPeer(ClientProgram client, String bootstrap) {
        this.client = client;
        this.bootstrap = bootstrap;
        this.version = run(null, "version").text().strip();
    }

    @Override
    public String title() {
        return client.title();
    }

    @Override
    public String version() {
        return version;
    }

    @Override
    public void writeBatch(String topic, String codec, List<TextRecord> records) throws IOException {
        Path input = Files.createTempFile("ottla-records", ".tsv");
        try {
            Files.write(
                    input,
                    records.stream()
                            .map(record -> record.key() + "\t" + record.value())
                            .toList());
            run(input, "write", bootstrap, topic, codec);
        } finally {
            Files.delete(input);
        }
    }

    @Override
    public List<TextRecord> read(String topic, int count) {
        return run(null, "read", bootstrap, topic, Integer.toString(count)).lines().stream()
                .map(line -> line.split("\t", -1))
                .map(fields -> new TextRecord(Long.parseLong(fields[0]), fields[1], fields[2]))
                .toList();
    }

    private ToolResult run(Path input, String... arguments) {
        List<String> command = new ArrayList<>(client.exchange());
        command.addAll(List.of(arguments));
        ToolResult result = ToolProcess.run(command, input, AT_MOST);
        if (result.exitCode() != 0) {
            throw new AssertionError(title() + " has exited with " + result.exitCode() + ": " + result.errors());
        }
        return result;
    }
}
