package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.BrokerCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** For tests: runs {@code apply} and {@code export} against the broker at a port of this machine. */
record DeclaringUser(int port) {
    static DeclaringUser at(Ottla broker) {
        return new DeclaringUser(broker.endpoints().getFirst().port());
    }

    String address() {
        return "--bootstrap-server=localhost:" + port;
    }

    CommandRun apply(String resources, String... options) {
        var in = new ByteArrayInputStream(resources.getBytes(UTF_8));
        var words = Stream.concat(Stream.of("apply", address(), "-f", "-"), Stream.of(options));
        return CommandRun.of((out, err) -> new ApplyProgram(in, out, err), words.toArray(String[]::new));
    }

    /** Returns all that the command prints. */
    String applyWith(int exitCode, String resources, String... options) {
        CommandRun run = apply(resources, options);
        assertThat(run.exitCode()).as(run.toString()).isEqualTo(exitCode);
        return run.out() + run.err();
    }

    CommandRun export() {
        return CommandRun.of(ExportProgram::new, "export", address());
    }

    <R> R ask(BrokerCalls.Question<R> question) throws IOException {
        try (var client =
                new CommandClient(new Connector(ClientSecurity.NONE), List.of(new PeerAddress("localhost", port)))) {
            return question.ask(client);
        }
    }
}
