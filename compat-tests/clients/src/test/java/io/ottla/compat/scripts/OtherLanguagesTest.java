package io.ottla.compat.scripts;

import io.ottla.compat.OnBothTargets;
import io.ottla.compat.SecureTarget;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tries the features of recent clients for Go, Python and Node.js. A client that is not installed is skipped. */
@Tag("long")
@Timeout(400)
class OtherLanguagesTest extends OnBothTargets {

    @ParameterizedTest
    @EnumSource
    void theFeaturesOfAClientWork(ClientProgram client, SecureTarget secure) {
        ScriptCells cells = new ScriptCells("languages", client.title(), target.kind());
        cells.assumeInstalled(client.isInstalled());
        List<String> command = new ArrayList<>(client.features());
        command.addAll(List.of(target.bootstrap(), uniqueTopic("language"), secure.json()));
        cells.run(command);
    }
}
