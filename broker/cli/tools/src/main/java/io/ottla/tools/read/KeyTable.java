package io.ottla.tools.read;

import io.ottla.broker.text.Times;
import io.ottla.broker.text.terminal.Table;
import io.ottla.tools.decode.ByteText;
import io.ottla.tools.registry.Part;
import io.ottla.tools.scan.Scan;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** The output of {@code --latest} in a terminal. Aligned rows wait for each other, so a long table comes in pages. */
final class KeyTable implements Layout {
    private static final int PAGE_BYTES_MAX = 1 << 20;

    private final Decoder decoder;
    private final Screen screen;
    private Table page = emptyPage();
    private long pageBytes;

    KeyTable(Decoder decoder, Screen screen) {
        this.decoder = decoder;
        this.screen = screen;
    }

    private static Table emptyPage() {
        return new Table("KEY", "TIME", "VALUE");
    }

    @Override
    public void write(ConsumerRecord<byte[], byte[]> record, ByteText out) {
        page.add(
                Optional.empty(),
                List.of(
                        Screen.textOf(decoder.bytes(record, Part.KEY)),
                        Times.shown(record.timestamp(), ZoneId.systemDefault()),
                        Screen.textOf(decoder.bytes(record, Part.VALUE))));
        pageBytes += Scan.heapBytesOf(record);
        if (pageBytes > PAGE_BYTES_MAX) {
            end(out);
        }
    }

    @Override
    public void end(ByteText out) {
        if (pageBytes > 0) {
            page.lines(screen.terminal()).forEach(line -> out.add(line).add('\n'));
        }
        page = emptyPage();
        pageBytes = 0;
    }
}
