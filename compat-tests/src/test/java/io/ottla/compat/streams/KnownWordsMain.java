package io.ottla.compat.streams;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyQueryMetadata;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.state.HostInfo;
import org.apache.kafka.streams.state.QueryableStoreTypes;

/**
 * A Kafka Streams application that joins the words of topic {@code lines} with the table {@code dictionary}, and writes
 * the counts of the known words to {@code counts}. It answers {@code GET /<word>} with the word's count in its own store,
 * and the ports of the instances that have the word: the active one, then the standbys.
 */
public final class KnownWordsMain {
    private static final String STORE = "count-store";

    private KnownWordsMain() {}

    /** The arguments are settings as {@code key=value}. */
    public static void main(String[] args) throws IOException {
        Properties settings = new Properties();
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        for (String arg : args) {
            String[] setting = arg.split("=", 2);
            settings.put(setting[0], setting[1]);
        }
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("lines")
                .flatMapValues(line -> List.of(line.split(" ", -1)))
                .selectKey((key, word) -> word)
                .join(builder.<String, String>table("dictionary"), (word, meaning) -> meaning)
                .groupByKey()
                .count(Materialized.as(STORE))
                .toStream()
                .to("counts", Produced.with(Serdes.String(), Serdes.Long()));
        KafkaStreams streams = new KafkaStreams(builder.build(), settings);
        streams.setUncaughtExceptionHandler(
                failure -> StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse.REPLACE_THREAD);
        streams.start();

        HostInfo own = HostInfo.buildFromEndpoint(settings.getProperty("application.server"));
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), own.port()), 0);
        server.createContext("/", exchange -> {
            byte[] answer = query(streams, exchange.getRequestURI().getPath().substring(1))
                    .getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
    }

    private static String query(KafkaStreams streams, String word) {
        try {
            Object count = streams.store(
                            StoreQueryParameters.fromNameAndType(STORE, QueryableStoreTypes.keyValueStore())
                                    .enableStaleStores())
                    .get(word);
            KeyQueryMetadata hosts = streams.queryMetadataForKey(STORE, word, new StringSerializer());
            return hosts == null
                    ? "no hosts"
                    : count + " "
                            + Stream.concat(Stream.of(hosts.activeHost()), hosts.standbyHosts().stream())
                                    .map(HostInfo::port)
                                    .toList();
        } catch (InvalidStateStoreException e) {
            return e.toString();
        }
    }
}
