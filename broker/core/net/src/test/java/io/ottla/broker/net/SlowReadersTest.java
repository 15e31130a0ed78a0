package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.segment.FileBudget;
import io.ottla.storage.segment.FilePool;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A client does not read a response that is too large for the sockets' buffers, and keeps one file open. */
@Timeout(120)
class SlowReadersTest {
    private static final int BATCH_BYTES = 1_000_000;
    private static final int SLICES = 64;
    private static final InFlightLimits IMPATIENT = new InFlightLimits(8, 1 << 20, 1 << 20, 1 << 20, 50);

    @TempDir
    Path folder;

    private StoredRecords stored;

    private void sendResponse(TestServer server, FrameClient client, FilePool files)
            throws IOException, InterruptedException {
        stored = new StoredRecords(files, folder.resolve("t-0"));
        long offset = stored.append(BATCH_BYTES, new Random(1));
        client.send("fetch");
        var slices = Stream.generate(() -> stored.slice(offset)).limit(SLICES).toList();
        server.next().answer(new Answer.Send(StoredRecords.response(slices), 0));
    }

    @Test
    void itIsNamedWhileFilesAreShort() throws Exception {
        try (TestServer server = new TestServer(IMPATIENT);
                FrameClient client = server.connect()) {
            sendResponse(server, client, new FilePool(new FileDisk(), 2));

            Await.until(() -> server.crowds().equals(List.of(new Crowd(Crowd.Shortage.FILES, 1, "127.0.0.1", 1))));

            assertThat(StoredRecords.records(client.read())).hasSize(SLICES);
            Await.until(() -> server.crowds().isEmpty());
        }
        stored.close();
    }

    @Test
    void itIsClosedWhenFollowersNeedItsFiles() throws Exception {
        FilePool files = new FilePool(new FileDisk(), 1);
        try (TestServer server = new TestServer(IMPATIENT);
                FrameClient client = server.connect()) {
            sendResponse(server, client, files);

            server.awaitConnections(0);

            Await.until(() -> files.budget().grants(FileBudget.Claim.MORE_FOR_CLIENT)
                    && server.crowds().isEmpty());
        }
        stored.close();
    }
}
